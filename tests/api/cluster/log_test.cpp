// What the log tells the user of a program that never asks for the cause of an error.
#include "../cluster_fixture.hpp"

namespace clus::test {
namespace {

class LogOfProgram : public ClusterTest {
 protected:
  int lines_with(const char* words) const {
    const std::string text = log_text();
    int count = 0;
    for (auto at = text.find(words); at != std::string::npos; at = text.find(words, at + 1)) ++count;
    return count;
  }

  static void poll_in_vain(const char* name) {
    for (int i = 0; i < 3; ++i) EXPECT_EQ(open(name), nullptr);
  }
};

TEST_F(LogOfProgram, has_each_failure_of_a_poller_once) {
  poll_in_vain("C2");
  poll_in_vain("");
  EXPECT_EQ(computer_state(""), DWORD{ClusterStateNotConfigured});
  ASSERT_NE(create("C1", {"N1"}), nullptr);
  poll_in_vain("C2");
  for (const char* words :
       {" in program ", "OpenCluster(NULL) failed with EPT_S_NOT_REGISTERED (1753). There is no cluster",
        "OpenCluster(\"C2\") failed with RPC_S_SERVER_UNAVAILABLE (1722). There is no cluster",
        "GetNodeClusterState(NULL) found", "The clusters there: C1."})
    EXPECT_EQ(lines_with(words), 1) << words << "\n" << log_text();
}

TEST_F(LogOfProgram, has_an_invalid_configuration_once_and_again_after_it_was_deleted) {
  configure(R"({"strikt": true})");
  for (int round = 0; round < 2; ++round) {
    poll_in_vain("C1");
    EXPECT_EQ(lines_with("did you mean strict?"), 1) << log_text();
    std::filesystem::remove(folder_ / "cluster.log");
  }
}

TEST_F(LogOfProgram, has_an_unmatched_name_of_a_poller_once) {
  ASSERT_NE(create("C1", {"N1"}), nullptr);
  configure(R"({"scenario": {"phases": {"phase": 105, "nodes": ["N7"], "status": 5}}})");
  poll_in_vain("C2");
  EXPECT_EQ(lines_with("has matched no node"), 1) << log_text();
}

TEST_F(LogOfProgram, has_each_unsupported_control_code_once) {
  const Cluster cluster = create("C1", {"N1"});
  for (const DWORD code : {DWORD{CLUSCTL_CLUSTER_GET_STORAGE_CONFIGURATION}, DWORD{0x0700FFF1}, DWORD{0x0700FFF1}})
    EXPECT_EQ(ClusterControl(cluster.get(), nullptr, code, nullptr, 0, nullptr, 0, nullptr),
              DWORD{ERROR_INVALID_FUNCTION});
  EXPECT_EQ(lines_with("Control code CLUSCTL_CLUSTER_GET_STORAGE_CONFIGURATION (0x07"), 1) << log_text();
  EXPECT_EQ(lines_with("Control code 0x0700FFF1 is not supported"), 1) << log_text();
}

TEST_F(LogOfProgram, has_a_control_code_that_the_type_does_not_support) {
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
  const Cluster cluster = create(request);
  const Resource name(OpenClusterResource(cluster.get(), wide("Cluster Name").c_str()));
  for (const DWORD code : {CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO, CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO,
                           CLUSCTL_RESOURCE_STORAGE_IS_SHARED_VOLUME})
    EXPECT_EQ(ClusterResourceControl(name.get(), nullptr, code, nullptr, 0, nullptr, 0, nullptr),
              DWORD{ERROR_INVALID_FUNCTION});
  EXPECT_EQ(lines_with("Control code CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO"), 1) << log_text();
  EXPECT_EQ(lines_with("IS_SHARED_VOLUME"), 0) << "that is how programs find shared volumes";
}

TEST_F(LogOfProgram, has_a_refusal_once_with_its_code_and_cause) {
  EXPECT_NE(Group(CreateClusterGroup(create("C1", {"N1"}).get(), wide("Web").c_str())), nullptr);
  for (int i = 0; i < 2; ++i) EXPECT_NE(destroy(open("N1")), kSuccess);
  EXPECT_EQ(lines_with("ERROR_NONCORE_GROUPS_FOUND (5937): Cluster C1 has the role"), 1) << log_text();
}

}  // namespace
}  // namespace clus::test
