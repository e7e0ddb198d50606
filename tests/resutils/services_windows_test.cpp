// Services, with one that each test installs for itself.
#include "fixture.hpp"
#include "replaced_import.hpp"

namespace clus::test {
namespace {

void count_errors(RESOURCE_HANDLE count, LOG_LEVEL level, LPCWSTR, ...) {
  *static_cast<int*>(count) += level == LOG_ERROR;
}

ULONGLONG ticks = 0;
ULONGLONG WINAPI next_second() { return ticks += 1000; }

// What the manager does after each failure of a service. Wine's keeps none.
std::vector<SC_ACTION> actions;

BOOL WINAPI read_actions(SC_HANDLE, DWORD level, BYTE* buffer, DWORD size, DWORD* needed) {
  EXPECT_CODE(level, SERVICE_CONFIG_FAILURE_ACTIONS);
  *needed = static_cast<DWORD>(sizeof(SERVICE_FAILURE_ACTIONSW) + actions.size() * sizeof(SC_ACTION));
  SetLastError(ERROR_INSUFFICIENT_BUFFER);
  if (size < *needed) return FALSE;
  auto* const failures = reinterpret_cast<SERVICE_FAILURE_ACTIONSW*>(buffer);
  *failures = {60, nullptr, nullptr, static_cast<DWORD>(actions.size()), reinterpret_cast<SC_ACTION*>(failures + 1)};
  std::copy(actions.begin(), actions.end(), failures->lpsaActions);
  return TRUE;
}

BOOL WINAPI write_actions(SC_HANDLE, DWORD level, void* given) {
  EXPECT_CODE(level, SERVICE_CONFIG_FAILURE_ACTIONS);
  const auto* const failures = static_cast<SERVICE_FAILURE_ACTIONSW*>(given);
  EXPECT_CODE(failures->dwResetPeriod, 60);
  actions.assign(failures->lpsaActions, failures->lpsaActions + failures->cActions);
  return TRUE;
}

class ResutilsServices : public ResutilsTest {
 protected:
  void SetUp() override {
    ResutilsTest::SetUp();
    manager_ = OpenSCManagerW(nullptr, nullptr, SC_MANAGER_ALL_ACCESS);
    if (!manager_) GTEST_SKIP() << "only an administrator may install a service";
    WCHAR self[MAX_PATH];
    GetModuleFileNameW(nullptr, self, MAX_PATH);
    command_ = L'"' + std::filesystem::path(self).replace_filename("idle_service.exe").wstring() + L'"';
    service_ =
        CreateServiceW(manager_, name(), nullptr, SERVICE_ALL_ACCESS, SERVICE_WIN32_OWN_PROCESS, SERVICE_AUTO_START,
                       SERVICE_ERROR_IGNORE, command_.c_str(), nullptr, nullptr, nullptr, nullptr, nullptr);
    ASSERT_NE(service_, nullptr) << GetLastError();
  }
  void TearDown() override {
    ResUtilStopResourceService(name());
    DeleteService(service_);
    CloseServiceHandle(service_);
    CloseServiceHandle(manager_);
  }
  LPCWSTR name() const { return service_name_.c_str(); }
  void change(DWORD start, const Text& command) {
    ASSERT_TRUE(ChangeServiceConfigW(service_, SERVICE_NO_CHANGE, start, SERVICE_NO_CHANGE, command.c_str(), nullptr,
                                     nullptr, nullptr, nullptr, nullptr, nullptr));
  }
  std::string environment() const {
    char data[512];
    DWORD cb = sizeof data;
    const Text path = L"SYSTEM\\CurrentControlSet\\Services\\" + service_name_;
    return RegGetValueW(HKEY_LOCAL_MACHINE, path.c_str(), L"Environment", RRF_RT_REG_MULTI_SZ, nullptr, data, &cb) == 0
               ? std::string(data, cb)
               : "(none)";
  }

  const Text service_name_ = folder_.path().filename().wstring();
  Text command_;
  SC_HANDLE manager_ = nullptr, service_ = nullptr;
  int errors_ = 0;
};

TEST_F(ResutilsServices, are_started_verified_and_stopped) {
  EXPECT_CODE(ResUtilVerifyResourceService(name()), 1062);
  EXPECT_CODE(ResUtilStopResourceService(name()), 0);
  SC_HANDLE started = nullptr;
  ASSERT_OK(ResUtilStartResourceService(name(), &started));
  EXPECT_CODE(ResUtilStartResourceService(name(), nullptr), 0);
  EXPECT_CODE(ResUtilVerifyService(started), 0);
  EXPECT_CODE(ResUtilVerifyResourceService(name()), 0);
  EXPECT_CODE(ResUtilStopService(started), 0);
  EXPECT_CODE(ResUtilVerifyService(service_), 1062);
  EXPECT_CODE(ResUtilStartResourceService(L"clus-test-absent", &started), 1060);
}

TEST_F(ResutilsServices, one_that_gives_up_has_never_started) {
  change(SERVICE_NO_CHANGE, command_ + L" fail");
  const DWORD code = ResUtilStartResourceService(name(), nullptr);
  if (code == ERROR_SERVICE_REQUEST_TIMEOUT)
    GTEST_SKIP() << "not applicable: the manager of Wine has seen it stop first";
  EXPECT_CODE(code, 1077);
}

TEST_F(ResutilsServices, one_that_does_not_stop_is_given_up_after_30_seconds) {
  const Text event = L"Global\\" + service_name_;
  const std::unique_ptr<void, decltype(&CloseHandle)> end(CreateEventW(nullptr, TRUE, FALSE, event.c_str()),
                                                          CloseHandle);
  change(SERVICE_NO_CHANGE, command_ + L" " + event);
  SC_HANDLE started = nullptr;
  ASSERT_OK(ResUtilStartResourceService(name(), &started));
  const ReplacedImport clock("GetTickCount64", next_second);
  const ULONGLONG before = ticks;
  EXPECT_CODE(ResUtilStopService(started), 1460);
  EXPECT_NEAR(static_cast<double>(ticks - before), 33'000, 3000);
  SetEvent(end.get());
}

TEST_F(ResutilsServices, are_no_longer_restarted_and_keep_their_other_actions) {
  const ReplacedImport read("QueryServiceConfig2W", read_actions), write("ChangeServiceConfig2W", write_actions);
  actions.assign(200, {SC_ACTION_RESTART, 1000});  // more than a first buffer takes
  actions[1] = {SC_ACTION_RUN_COMMAND, 5000};
  ASSERT_OK(ResUtilSetResourceServiceStartParameters(name(), nullptr, nullptr, count_errors, &errors_));
  ASSERT_EQ(actions.size(), 200U);
  for (std::size_t i = 0; i < actions.size(); ++i)
    EXPECT_EQ(actions[i].Type, i == 1 ? SC_ACTION_RUN_COMMAND : SC_ACTION_NONE) << i;
  EXPECT_CODE(actions[1].Delay, 5000);
}

TEST_F(ResutilsServices, their_process_is_ended) {
  ASSERT_OK(ResUtilStartResourceService(name(), nullptr));
  SERVICE_STATUS_PROCESS status = {};
  DWORD cb = 0, state = 0;
  ASSERT_TRUE(
      QueryServiceStatusEx(service_, SC_STATUS_PROCESS_INFO, reinterpret_cast<BYTE*>(&status), sizeof status, &cb));
  const std::unique_ptr<void, decltype(&CloseHandle)> process(OpenProcess(SYNCHRONIZE, FALSE, status.dwProcessId),
                                                              CloseHandle);
  ASSERT_OK(ResUtilTerminateServiceProcessFromResDll(status.dwProcessId, FALSE, &state, count_errors, &errors_));
  EXPECT_CODE(WaitForSingleObject(process.get(), 0), WAIT_OBJECT_0);
  EXPECT_CODE(state, ClusterResourceFailed);
  ASSERT_OK(ResUtilTerminateServiceProcessFromResDll(status.dwProcessId, TRUE, &state, count_errors, &errors_));
  EXPECT_CODE(state, ClusterResourceOffline);
}

TEST_F(ResutilsServices, become_manual_unless_they_are_disabled) {
  SC_HANDLE opened = nullptr;
  ASSERT_OK(ResUtilSetResourceServiceStartParameters(name(), nullptr, &opened, count_errors, &errors_));
  QUERY_SERVICE_CONFIGW config[64];
  DWORD cb = 0;
  ASSERT_TRUE(QueryServiceConfigW(opened, config, sizeof config, &cb));
  EXPECT_CODE(config->dwStartType, SERVICE_DEMAND_START);
  CloseServiceHandle(opened);
  change(SERVICE_DISABLED, command_);
  EXPECT_CODE(
      ResUtilSetResourceServiceStartParametersEx(name(), manager_, &opened, GENERIC_ALL, count_errors, &errors_), 1058);
  EXPECT_EQ(opened, nullptr);
  EXPECT_EQ(errors_, 1);
}

TEST_F(ResutilsServices, get_and_lose_the_network_name) {
  EXPECT_CODE(ResUtilSetResourceServiceEnvironment(name(), app(), count_errors, &errors_), 5002);
  depend_on_name();
  for (int round = 0; round < 2; ++round)
    ASSERT_OK(ResUtilSetResourceServiceEnvironment(name(), app(), count_errors, &errors_));
  EXPECT_EQ(environment(),
            property_list::texts_bytes({"_CLUSTER_NETWORK_HOSTNAME_=Web", "_CLUSTER_NETWORK_NAME_=Web"}));
  for (int round = 0; round < 2; ++round)
    ASSERT_OK(ResUtilRemoveResourceServiceEnvironment(name(), count_errors, &errors_));
  EXPECT_EQ(environment(), "(none)");
  EXPECT_EQ(errors_, 1);
}

}  // namespace
}  // namespace clus::test
