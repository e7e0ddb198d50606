// ClusapiGetErrorCause: what it tells of each failure, and whose failure that is.
#include "../failures.hpp"
#include "engine/faults.hpp"

namespace clus::test {
namespace {

class ErrorCause : public ClusterTest {
 protected:
  ErrorCause() { SetLastError(kUntouched); }
};

// ---- the function ---------------------------------------------------------------------------------------------------

TEST_F(ErrorCause, follows_the_rules_of_buffers) {
  EXPECT_EQ(open("C1"), nullptr);
  const std::string text = cause();
  const auto length = static_cast<DWORD>(text.size());
  Text buffer(length + 1, 'x');
  DWORD count = length;  // no room for the terminator
  EXPECT_EQ(ClusapiGetErrorCause(buffer.data(), &count), DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(count, length);
  EXPECT_EQ(buffer, Text(length + 1, 'x')) << "unchanged";
  count = length + 1;
  EXPECT_EQ(ClusapiGetErrorCause(buffer.data(), &count), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(narrow(buffer.c_str()), text);
  EXPECT_EQ(ClusapiGetErrorCause(buffer.data(), nullptr), kInvalidParameter);
  EXPECT_EQ(GetLastError(), DWORD{RPC_S_SERVER_UNAVAILABLE}) << "left as it is";
  EXPECT_EQ(cause(), text) << "its own failures do not count";
}

#if !defined(_WIN32)
TEST_F(ErrorCause, errno_is_the_last_error_after_a_failure_and_untouched_by_a_success) {
  const Cluster cluster = create("C1", {"N1"});
  EXPECT_EQ(errno, static_cast<int>(kUntouched)) << "although files were missing";
  EXPECT_EQ(OpenClusterGroup(cluster.get(), u"Missing"), nullptr);
  EXPECT_EQ(errno, ERROR_GROUP_NOT_FOUND);
  EXPECT_EQ(GetClusterGroupState(nullptr, nullptr, nullptr), ClusterGroupStateUnknown);
  EXPECT_EQ(errno, ERROR_INVALID_HANDLE);
  errno = 0;
  EXPECT_TRUE(CloseClusterGroup(OpenClusterGroup(cluster.get(), u"Cluster Group")));
  EXPECT_EQ(errno, 0) << "the earlier error does not come back";
}
#endif

TEST_F(ErrorCause, belongs_to_the_last_failing_call_of_the_thread) {
  std::thread([] { EXPECT_EQ(cause(), "(not known)") << "no call has failed"; }).join();
  const Cluster cluster = create("C1", {"N1"});
  EXPECT_EQ(open("C2"), nullptr);
  const std::string text = cause();
  EXPECT_NE(text.find("C2"), std::string::npos) << text;
  EXPECT_EQ(name_of(cluster), "C1");
  EXPECT_EQ(cause(), text) << "a call that succeeds leaves it";
  std::thread([] { EXPECT_EQ(cause(), "(not known)"); }).join();
  CloseCluster(nullptr);  // an invalid handle, of which nothing more is to be said
  EXPECT_EQ(cause(), "(not known)");
}

TEST_F(ErrorCause, of_a_call_in_the_callback_does_not_replace_that_of_the_outer_one) {
  create("C1", {"N1"});
  Recorder recorder;
  recorder.then = [](const Line&) {
    EXPECT_EQ(open("nobody"), nullptr);
    EXPECT_NE(cause().find("nobody"), std::string::npos);
    return TRUE;
  };
  EXPECT_EQ(create("C1", {"N2"}, &recorder), nullptr);
  EXPECT_FALSE(recorder.lines.empty());
  expect_cause(ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME, {"C1"});
}

TEST_F(ErrorCause, names_a_function_that_is_not_implemented) {
  EXPECT_EQ(ClusterNodeReplacement(nullptr, nullptr, nullptr), DWORD{ERROR_CALL_NOT_IMPLEMENTED});
  expect_cause(ERROR_CALL_NOT_IMPLEMENTED, {"ClusterNodeReplacement is not implemented."});
}

// ---- configuration --------------------------------------------------------------------------------------------------

TEST_F(ErrorCause, names_file_line_and_key_of_a_configuration) {
  configure("{\n\"scenario\": {\n\"nodez\": {}}}");
  EXPECT_EQ(open("C1"), nullptr);
  expect_cause(ERROR_BAD_CONFIGURATION, {"config.json:3: scenario.nodez: ", "did you mean nodes?"});
}

TEST_F(ErrorCause, names_a_log_variable_that_says_nothing) {
  const std::string wrong = "stdout";
  set_variable("CLUSAPI_LOG", &wrong);
  EXPECT_EQ(open("C1"), nullptr);
  set_variable("CLUSAPI_LOG", nullptr);
  expect_cause(ERROR_BAD_CONFIGURATION, {"CLUSAPI_LOG is \"stdout\"", "stderr"});
}

// ---- clusters -------------------------------------------------------------------------------------------------------

TEST_F(ErrorCause, tells_a_folder_without_clusters_from_one_with_others) {
  for (const char* name : {"C1", ""}) {
    EXPECT_EQ(open(name), nullptr);
    expect_cause(*name ? RPC_S_SERVER_UNAVAILABLE : EPT_S_NOT_REGISTERED,
                 {"There is no cluster in the ", on_site() ? "the site" : "CLUSAPI_STATE_DIR"});
  }
  create("A1", {"N1"});
  create("B1", {"N2"});
  EXPECT_EQ(open("C1"), nullptr);
  expect_cause(RPC_S_SERVER_UNAVAILABLE, {"is called C1", "A1, B1"});
  EXPECT_EQ(open(""), nullptr);
  expect_cause(EPT_S_NOT_REGISTERED, {"Name one of them: A1, B1."});
}

TEST_F(ErrorCause, says_that_the_quorum_is_lost_and_how_it_comes_back) {
  const Cluster cluster = create("C1", {"N1", "N2", "N3"});
  auto faults = engine::Faults::open(config::system_environment(), "C1");
  ASSERT_TRUE(faults);
  ASSERT_TRUE(faults->cut_quorum());
  const std::vector<std::string> expected = {"C1 has no quorum: 1 of its 3 nodes",
                                             "clusctl --cluster C1 quorum restore"};
  EXPECT_EQ(open("C1"), nullptr);
  expect_cause(RPC_S_SERVER_UNAVAILABLE, expected);
  EXPECT_EQ(open(""), nullptr);
  expect_cause(EPT_S_NOT_REGISTERED, expected);
  EXPECT_EQ(open_node(cluster, "N1"), nullptr);
  expect_cause(RPC_S_SERVER_UNAVAILABLE, expected);
}

TEST_F(ErrorCause, says_that_a_handle_is_for_reading) {
  create("C1", {"N1"});
  const Cluster cluster(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, nullptr));
  ASSERT_NE(cluster, nullptr);
  EXPECT_EQ(SetClusterName(cluster.get(), wide("C2").c_str()), DWORD{ERROR_ACCESS_DENIED});
  EXPECT_NE(cause().find("for reading"), std::string::npos) << cause();
}

// ---- setup ----------------------------------------------------------------------------------------------------------

TEST_F(ErrorCause, names_the_member_of_a_request_that_is_not_valid) {
  EXPECT_EQ(create("C1", {"N1", "n1"}), nullptr);
  expect_cause(ERROR_INVALID_NAME, {"ppszNodeNames[1] is \"n1\": the node is named twice"});
  Request request("C1", {"N1"}, {{"10.0.0.300", 24}});
  EXPECT_EQ(create(request), nullptr);
  expect_cause(ERROR_INVALID_PARAMETER, {"pIpEntries[0]"});
}

TEST_F(ErrorCause, names_the_cluster_that_has_the_name_or_the_node) {
  const Cluster first = create("C1", {"N1"}), second = create("C2", {"N2"});
  EXPECT_EQ(create("C1", {"N3"}), nullptr);
  expect_cause(ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME, {"A cluster named C1"});
  EXPECT_EQ(create("C3", {"N1"}), nullptr);
  expect_cause(ERROR_CLUSTER_NODE_ALREADY_MEMBER, {"Node N1 belongs to cluster C1"});
  EXPECT_EQ(add(second, "N1"), nullptr);
  expect_cause(ERROR_CLUSTER_NODE_ALREADY_MEMBER, {"Node N1 belongs to cluster C1"});
}

TEST_F(ErrorCause, names_the_node_that_keeps_a_cluster_from_forming) {
  configure(
      R"({"timeouts": {"retries": 0}, "scenario": {"nodes": {"N1": {"unreachable": true}, "N2": {"phase": 105, "status": 1066}}}})");
  EXPECT_EQ(create("C1", {"N1"}), nullptr);
  expect_cause(RPC_S_SERVER_UNAVAILABLE, {"No response from node N1."});
  EXPECT_EQ(create("C1", {"N2"}), nullptr);
  expect_cause(ERROR_SERVICE_SPECIFIC_ERROR, {"Node N2 ", "105", "1066"});
}

TEST_F(ErrorCause, names_the_time_that_has_passed) {
  configure(R"({"timeouts": {"create_ms": 20}, "scenario": {"nodes": {"*": {"delay_ms": 3600000}}}})");
  EXPECT_EQ(create("C1", {"N1", "N2"}), nullptr);
  expect_cause(ERROR_TIMEOUT, {"timeouts.create_ms", "20 ms"});
}

}  // namespace
}  // namespace clus::test
