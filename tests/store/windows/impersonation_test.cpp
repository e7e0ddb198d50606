// A service calls the library on a thread that impersonates a client.
#include <mutex>
#include <set>

#include "access_fixture.hpp"
#include "import_hook.hpp"

namespace clus::test {
namespace {

// Returns 0 if the thread does not impersonate.
DWORD thread_token_id() {
  HANDLE token = nullptr;
  if (!OpenThreadToken(GetCurrentThread(), TOKEN_QUERY, TRUE, &token)) return 0;
  TOKEN_STATISTICS statistics{};
  DWORD size = 0;
  EXPECT_TRUE(GetTokenInformation(token, TokenStatistics, &statistics, sizeof statistics, &size));
  CloseHandle(token);
  return statistics.TokenId.LowPart;
}

#define CLUS_EXPECT_PROCESS_ACCOUNT(function)     \
  CLUS_HOOK(function, [this](auto... arguments) { \
    this->record(#function);                      \
    return function(arguments...);                \
  })

class Impersonation : public AccessTest {
 protected:
  void SetUp() override {
    ASSERT_TRUE(ImpersonateSelf(SecurityImpersonation));
    client_ = thread_token_id();
    ASSERT_NE(client_, 0U);
  }

  void TearDown() override {
    EXPECT_EQ(thread_token_id(), client_);
    RevertToSelf();
  }

  bool has_called(const char* function) {
    const std::lock_guard lock(mutex_);
    return called_.contains(function);
  }

  DWORD client_ = 0;

 private:
  void record(const char* function) {
    EXPECT_EQ(thread_token_id(), 0U) << function << " runs as the client";
    const std::lock_guard lock(mutex_);
    called_.insert(function);
  }

  std::mutex mutex_;
  std::set<std::string> called_;
  CLUS_EXPECT_PROCESS_ACCOUNT(CreateDirectoryW);
  CLUS_EXPECT_PROCESS_ACCOUNT(CreateEventExW);
  CLUS_EXPECT_PROCESS_ACCOUNT(CreateFileMappingW);
  CLUS_EXPECT_PROCESS_ACCOUNT(CreateFileW);
  CLUS_EXPECT_PROCESS_ACCOUNT(CreateThread);
  CLUS_EXPECT_PROCESS_ACCOUNT(DeleteFileW);
  CLUS_EXPECT_PROCESS_ACCOUNT(FindFirstFileW);
  CLUS_EXPECT_PROCESS_ACCOUNT(GetComputerNameExW);
  CLUS_EXPECT_PROCESS_ACCOUNT(GetDiskFreeSpaceExW);
  CLUS_EXPECT_PROCESS_ACCOUNT(GetDriveTypeW);
  CLUS_EXPECT_PROCESS_ACCOUNT(GetFileAttributesExW);
  CLUS_EXPECT_PROCESS_ACCOUNT(GetFileAttributesW);
  CLUS_EXPECT_PROCESS_ACCOUNT(LoadLibraryExW);
  CLUS_EXPECT_PROCESS_ACCOUNT(MoveFileExW);
  CLUS_EXPECT_PROCESS_ACCOUNT(OpenEventW);
#if defined(_WIN64)  // on x86, the C runtime has another calling convention
  CLUS_EXPECT_PROCESS_ACCOUNT(_wfopen);
#endif
};

TEST_F(Impersonation, files_are_opened_under_the_account_of_the_process) {
  expect_working_library("ALPHA");
  for (const char* function : {"CreateDirectoryW", "CreateFileW", "CreateFileMappingW", "DeleteFileW", "MoveFileExW"})
    EXPECT_TRUE(has_called(function)) << function;
}

TEST_F(Impersonation, log_is_rotated_under_the_account_of_the_process) {
  folder_.write("config.json", R"({"log": {"file": "full.log", "max_bytes": 4096}})");
  folder_.write("full.log", std::string(4'096, '\n'));
  ASSERT_TRUE(create("ALPHA", {"N1"})) << last_cause();
  EXPECT_TRUE(std::filesystem::exists(folder_ / "full.log.1"));
}

TEST_F(Impersonation, named_events_and_threads_are_created_under_the_account_of_the_process) {
  const Cluster cluster = create("ALPHA", {"N1"});
  NOTIFY_FILTER_AND_TYPE filter{CLUSTER_OBJECT_TYPE_CLUSTER, CLUSTER_CHANGE_CLUSTER_GROUP_ADDED_V2};
  const Closing<HCHANGE> port(
      CreateClusterNotifyPortV2(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster.get(), &filter, 1, 0));
  ASSERT_TRUE(port);
  EXPECT_TRUE(wait_until(
      [&] {
        DWORD_PTR key = 0;
        GetClusterNotifyV2(port.get(), &key, &filter, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr,
                           nullptr, nullptr, nullptr, 100);
        return has_called("CreateEventExW");
      },
      60'000));
  HANDLE event = nullptr;
  ASSERT_EQ(GetNotifyEventHandle(port.get(), &event), kSuccess);
  EXPECT_TRUE(has_called("CreateThread"));
  int groups = 0;
  EXPECT_TRUE(wait_until(
      [&] {
        const Group group(CreateClusterGroup(cluster.get(), wide("G" + std::to_string(++groups)).c_str()));
        return has_called("OpenEventW");
      },
      60'000));
}

TEST_F(Impersonation, network_module_is_loaded_under_the_account_of_the_process) {
  folder_.write("config.json",
                R"({"engine": "clusnode", "clusnode": {"machines": ["127.0.0.1"], "certificate": "missing.pem"}})");
  EXPECT_FALSE(open("ALPHA"));  // without a certificate, before it connects
  EXPECT_TRUE(has_called("LoadLibraryExW")) << last_cause();
}

TEST_F(Impersonation, callback_runs_as_the_client) {
  Recorder recorder;
  recorder.then = [&](const Line&) {
    EXPECT_EQ(thread_token_id(), client_);
    return TRUE;
  };
  EXPECT_TRUE(create("ALPHA", {"N1"}, &recorder));
  EXPECT_FALSE(recorder.lines.empty());
}

TEST_F(Impersonation, token_that_admits_only_the_client_is_suspended_too) {
  CLUS_HOOK(OpenThreadToken, [](HANDLE thread, DWORD access, BOOL as_self, HANDLE* token) {
    if (!as_self) return OpenThreadToken(thread, access, as_self, token);
    SetLastError(ERROR_ACCESS_DENIED);
    return FALSE;
  });
  expect_working_library("ALPHA");
}

TEST_F(Impersonation, failed_call_restores_the_token_and_keeps_its_error) {
  folder_.write("state", "not a folder");
  const Cluster cluster = create("ALPHA", {"N1"});
  EXPECT_EQ(GetLastError(), DWORD{ERROR_ACCESS_DENIED});
  EXPECT_FALSE(cluster);
}

}  // namespace
}  // namespace clus::test
