// A configuration or a log that cannot be used: every call says so, and the log says why.
#include "../failures.hpp"

#if !defined(_WIN32)
#include <sys/stat.h>
#endif

namespace clus::test {
namespace {

using Broken = ClusterTest;

struct BrokenRow {
  const char* name;
  const char* json;
  const char* logged;      // behind the name of the file
};
std::ostream& operator<<(std::ostream& out, const BrokenRow& row) { return out << row.name; }

class BrokenConfiguration : public ClusterTest, public ::testing::WithParamInterface<BrokenRow> {};

TEST_P(BrokenConfiguration, fails_every_call_and_is_told_with_its_line_and_key) {
  configure(GetParam().json);
  expect_everything_fails(ERROR_BAD_CONFIGURATION);
  const std::string expected = std::string("config.json") + GetParam().logged;
  EXPECT_NE(log_text().find(expected), std::string::npos) << expected << "\n" << log_text();
  EXPECT_FALSE(std::filesystem::exists(folder_ / "cluster.db"));
}

INSTANTIATE_TEST_SUITE_P(
    Files, BrokenConfiguration,
    ::testing::Values(BrokenRow{"that_is_no_JSON", "{\n  \"strict\": tru\n}", ":2: "},
                      BrokenRow{"that_is_empty", "", ":1: "},
                      BrokenRow{"with_an_unknown_key", "{\n\n\"strikt\": true}", ":3: strikt: "},
                      BrokenRow{"with_a_wrong_type", "{\"timeouts\":\n{\"create_ms\": \"soon\"}}", ":2: timeouts.create_ms: "},
                      BrokenRow{"with_a_phase_that_is_none", "{\"scenario\": {\"nodes\": {\n\"N1\": [{\"phase\": 999, \"status\": 5}]}}}",
                          ":2: scenario.nodes.N1[0].phase: "}),
    [](const auto& row) { return std::string(row.param.name); });

TEST_F(Broken, configuration_that_is_not_there_fails_every_call) {
  const std::string file = utf8(folder_ / "nowhere.json");
  set_variable("CLUSAPI_CONFIG", &file);
  expect_everything_fails(ERROR_BAD_CONFIGURATION);
  EXPECT_NE(log_text().find("nowhere.json: does not exist"), std::string::npos) << log_text();
}

TEST_F(Broken, configuration_is_told_also_when_the_state_folder_is_not_there_yet) {
  const std::string state = utf8(folder_ / "new");
  set_variable("CLUSAPI_STATE_DIR", &state);
  configure(R"({"strikt": true})");
  EXPECT_EQ(open("C1"), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_BAD_CONFIGURATION});
  EXPECT_NE(bytes_of(folder_ / "new" / "cluster.log").find("config.json:1: strikt: "), std::string::npos);
}

TEST_F(Broken, request_is_told_also_when_the_state_folder_was_not_there_before) {
  const std::string state = utf8(folder_ / "new");
  set_variable("CLUSAPI_STATE_DIR", &state);
  EXPECT_EQ(create("", {"N1"}), nullptr);
  EXPECT_NE(bytes_of(folder_ / "new" / "cluster.log").find("lpszClusterName"), std::string::npos);
}

TEST_F(Broken, configuration_does_not_harm_handles_that_are_open) {
  const Cluster cluster = create("C1", {"N1"});
  configure("{");
  EXPECT_EQ(name_of(cluster), "C1");
  EXPECT_NE(open("C1"), nullptr);
  EXPECT_NE(add(cluster, "N2"), nullptr);
}

TEST_F(Broken, configuration_once_mended_works) {
  configure("{");
  EXPECT_EQ(create("C1", {"N1"}), nullptr);
  configure("{}");
  EXPECT_NE(create("C1", {"N1"}), nullptr) << GetLastError();
}

#if !defined(_WIN32)
TEST_F(Broken, configuration_that_is_a_pipe_fails_every_call_instead_of_waiting) {
  const std::string pipe = utf8(folder_ / "pipe");
  ASSERT_EQ(mkfifo(pipe.c_str(), 0600), 0);
  set_variable("CLUSAPI_CONFIG", &pipe);
  expect_everything_fails(ERROR_BAD_CONFIGURATION);
  EXPECT_NE(log_text().find("is a pipe or a device"), std::string::npos) << log_text();
}

TEST_F(Broken, current_folder_that_was_deleted_matters_to_relative_paths_alone) {
  const auto before = std::filesystem::current_path();
  std::filesystem::create_directory(folder_ / "gone");
  std::filesystem::current_path(folder_ / "gone");
  std::filesystem::remove(folder_ / "gone");
  EXPECT_NE(create("C1", {"N1"}), nullptr) << GetLastError();
  const std::string relative = "state";
  set_variable("CLUSAPI_STATE_DIR", &relative);
  expect_everything_fails(ERROR_PATH_NOT_FOUND);
  std::filesystem::current_path(before);
}
#endif

// ---- the log ------------------------------------------------------------------------------------------------------

TEST_F(Broken, log_in_a_folder_that_is_not_there_is_written_in_the_state_folder) {
  const std::string state = utf8(folder_ / "state");
  set_variable("CLUSAPI_STATE_DIR", &state);
  for (const std::string missing : {"nowhere", "state/nowhere"}) {
    configure("{\"log\": {\"file\": \"" + missing + "/x.log\"}}");
    EXPECT_EQ(create("", {"N1"}), nullptr);
    const std::string log = bytes_of(folder_ / "state" / "cluster.log");
    EXPECT_NE(log.find("x.log cannot be written: ERROR_"), std::string::npos) << log;
    EXPECT_NE(log.find("lpszClusterName"), std::string::npos) << log;
    std::filesystem::remove(folder_ / "state" / "cluster.log");
  }
}

#if !defined(_WIN32)
TEST_F(Broken, configuration_is_not_told_in_a_state_folder_that_is_refused) {
  configure("{");
  ASSERT_EQ(chmod(folder_.path().c_str(), 0770), 0);
  expect_everything_fails(ERROR_BAD_CONFIGURATION);
  EXPECT_FALSE(std::filesystem::exists(folder_ / "cluster.log"));
}

TEST_F(Broken, log_that_is_a_link_is_not_written_through) {
  const Folder other;
  const std::string target = other.write("target", "of somebody else");
  for (const char* link : {"cluster.log", "cluster.log.lock"}) std::filesystem::create_symlink(target, folder_ / link);
  EXPECT_NE(create("C1", {"N1"}), nullptr) << GetLastError();
  EXPECT_EQ(bytes_of(target), "of somebody else");
}

#endif

#if defined(_WIN32)
TEST_F(Broken, precondition_of_COM_is_an_error_in_strict_mode_and_a_warning_otherwise) {
  EXPECT_NE(create("C1", {"N1"}), nullptr) << GetLastError();
  EXPECT_NE(log_text().find("COM is not initialized"), std::string::npos);
  configure(R"({"strict": true})");
  EXPECT_EQ(create("C2", {"N2"}), nullptr);
  EXPECT_EQ(GetLastError(), static_cast<DWORD>(CO_E_NOTINITIALIZED));
  const Com com;
  EXPECT_NE(create("C2", {"N2"}), nullptr) << GetLastError();
}
#endif

}  // namespace
}  // namespace clus::test
