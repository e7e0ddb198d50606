// The files of the embedded engine, when they cannot be used: every call says so, and the log and the cause say why.
#include "failures.hpp"

#if !defined(_WIN32)
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace clus::test {
namespace {

using Broken = ClusterTest;

TEST_F(Broken, database_fails_every_call_and_is_left_as_it_is) {
  const std::string garbage(8192, 'x');
  folder_.write("cluster.db", garbage);
  expect_everything_fails(ERROR_FILE_CORRUPT);
  EXPECT_EQ(bytes_of(folder_ / "cluster.db"), garbage);
  EXPECT_NE(log_text().find("state folder"), std::string::npos) << log_text();
}

TEST_F(Broken, database_that_held_a_cluster_is_left_as_it_is) {
  create("C1", {"N1"});
  std::string bytes = bytes_of(folder_ / "cluster.db");
  ASSERT_GT(bytes.size(), 4096U);
  for (std::size_t i = 0; i < 4096; ++i) bytes[i] = static_cast<char>(i * 7);
  std::filesystem::remove(folder_ / "cluster.db-wal");
  folder_.write("cluster.db", bytes);
  EXPECT_EQ(open("C1"), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_FILE_CORRUPT});
  EXPECT_EQ(create("C2", {"N2"}), nullptr);
  EXPECT_EQ(bytes_of(folder_ / "cluster.db"), bytes);
}

TEST_F(Broken, record_is_told_from_what_was_written) {
  create("C1", {"NODEONE"});
  std::string bytes = bytes_of(folder_ / "cluster.db");
  const auto utf16 = [](std::string_view ascii) {
    std::string text;
    for (const char c : ascii) text += {c, '\0'};
    return text;
  };
  std::size_t changed = 0;
  for (auto at = bytes.find(utf16("NODEONE")); at != std::string::npos; at = bytes.find(utf16("NODEONE"), at)) {
    bytes.replace(at, 14, utf16("NODETWO"));
    ++changed;
  }
  ASSERT_GT(changed, 0U);
  folder_.write("cluster.db", bytes);
  EXPECT_EQ(open("C1"), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_FILE_CORRUPT});
}

TEST_F(Broken, affinity_rule_fails_the_list_of_rules) {
  ASSERT_EQ(
      ClusterCreateAffinityRule(create("C1", {"N1"}).get(), wide("Together").c_str(), CLUS_AFFINITY_RULE_SAME_NODE),
      kSuccess);
  std::string bytes = bytes_of(folder_ / "cluster.db");
  const std::string name("T\0o\0g\0e\0t\0h\0e\0r\0", 16);
  for (auto at = bytes.find(name); at != std::string::npos; at = bytes.find(name, at)) bytes[at] = 'X';
  folder_.write("cluster.db", bytes);
  const Cluster cluster = open("C1");
  ASSERT_NE(cluster, nullptr);
  DWORD size = 0;
  EXPECT_EQ(
      ClusterControl(cluster.get(), nullptr, CLUSCTL_CLUSTER_ENUM_AFFINITY_RULE_NAMES, nullptr, 0, nullptr, 0, &size),
      DWORD{ERROR_FILE_CORRUPT});
}

TEST_F(Broken, state_folder_that_is_a_file_is_refused) {
  const std::string state = folder_.write("file", "not a folder");
  set_variable("CLUSAPI_STATE_DIR", &state);
  expect_everything_fails(ERROR_ACCESS_DENIED);
  EXPECT_EQ(bytes_of(state), "not a folder");
}

TEST_F(Broken, state_folder_that_is_not_there_is_made) {
  const std::string state = utf8(folder_ / "a" / "b");
  set_variable("CLUSAPI_STATE_DIR", &state);
  const Cluster cluster = create("C1", {"N1"});
  ASSERT_NE(cluster, nullptr) << GetLastError();
  EXPECT_TRUE(std::filesystem::exists(folder_ / "a" / "b" / "cluster.db"));
#if !defined(_WIN32)
  struct stat status = {};
  ASSERT_EQ(stat(state.c_str(), &status), 0);
  EXPECT_EQ(status.st_mode & 0777, 0700U);
#endif
}

#if !defined(_WIN32)
TEST_F(Broken, state_folder_that_others_may_write_to_is_refused) {
  for (const mode_t mode : {0777, 0770, 0702}) {
    ASSERT_EQ(chmod(folder_.path().c_str(), mode), 0);
    expect_everything_fails(ERROR_ACCESS_DENIED);
    EXPECT_TRUE(std::filesystem::is_empty(folder_.path())) << "nothing is written there, not even why";
  }
  ASSERT_EQ(chmod(folder_.path().c_str(), 0700), 0);
  EXPECT_NE(create("C1", {"N1"}), nullptr) << GetLastError();
}

TEST_F(Broken, state_folder_that_is_refused_is_told_by_a_log_elsewhere) {
  const Folder other;
  configure("{\"log\": {\"file\": \"" + utf8(other / "x.log") + "\"}}");
  ASSERT_EQ(chmod(folder_.path().c_str(), 0770), 0);
  expect_everything_fails(ERROR_ACCESS_DENIED);
  EXPECT_NE(bytes_of(other / "x.log").find("can write to the state folder"), std::string::npos);
  EXPECT_FALSE(std::filesystem::exists(folder_ / "cluster.log"));
}

TEST_F(Broken, state_folder_with_a_path_too_long_for_the_database_is_told_as_that) {
  std::string state = utf8(folder_.path());
  while (state.size() < 520) state += "/a-folder-with-a-rather-long-name";
  set_variable("CLUSAPI_STATE_DIR", &state);
  expect_everything_fails(ERROR_FILENAME_EXCED_RANGE);
  EXPECT_NE(bytes_of(state + "/cluster.log").find("too long"), std::string::npos);
}
#endif

class ErrorCause : public ClusterTest {
 protected:
  std::string state() const { return utf8(folder_.path()); }
  void use_state(const std::string& folder) { set_variable("CLUSAPI_STATE_DIR", &folder); }
};

TEST_F(ErrorCause, says_that_a_file_is_in_the_place_of_the_state_folder) {
  const std::string file = folder_.write("file", "");
  for (const std::string& folder : {file, utf8(folder_ / "file" / "below")}) {
    use_state(folder);
    EXPECT_EQ(open("C1"), nullptr);
    expect_cause(ERROR_ACCESS_DENIED, {file.substr(file.rfind("clus-test")) + " is a file", "CLUSAPI_STATE_DIR"});
  }
}

TEST_F(ErrorCause, says_that_the_database_is_damaged) {
  folder_.write("cluster.db", std::string(8192, 'x'));
  EXPECT_EQ(open("C1"), nullptr);
  expect_cause(ERROR_FILE_CORRUPT, {"cluster.db", "left as it is", "start over"});
}

#if !defined(_WIN32)
TEST_F(ErrorCause, says_how_to_keep_others_out_of_the_state_folder) {
  ASSERT_EQ(chmod(folder_.path().c_str(), 0775), 0);
  EXPECT_EQ(open("C1"), nullptr);
  expect_cause(ERROR_ACCESS_DENIED, {"\"chmod 700 " + state() + "\" keeps them out."});
  ASSERT_EQ(chmod(folder_.path().c_str(), 0700), 0);
}

TEST_F(ErrorCause, quotes_a_folder_for_the_shell) {
  const std::string folder = utf8(folder_ / "it's here");
  std::filesystem::create_directory(folder);
  ASSERT_EQ(chmod(folder.c_str(), 0775), 0);
  use_state(folder);
  EXPECT_EQ(open("C1"), nullptr);
  expect_cause(ERROR_ACCESS_DENIED, {"\"chmod 700 '" + state() + "/it'\\''s here'\" keeps them out."});
}

TEST_F(ErrorCause, names_the_owner_of_the_state_folder) {
  std::string folder = "/usr", owner = "0";  // to root a folder of somebody else has to be made
  if (geteuid() == 0) {
    folder = utf8(folder_ / "other");
    owner = "12345";
    std::filesystem::create_directory(folder);
    ASSERT_EQ(chown(folder.c_str(), 12345, 12345), 0);
  }
  use_state(folder);
  EXPECT_EQ(open("C1"), nullptr);
  expect_cause(ERROR_ACCESS_DENIED,
               {folder + " belongs to user " + owner, "runs as user " + std::to_string(geteuid())});
}
#endif

}  // namespace
}  // namespace clus::test
