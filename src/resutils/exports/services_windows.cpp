// The exported functions with which a resource DLL starts, stops and configures Windows services.
#include <algorithm>

#include "resutils/network_name.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

constexpr ULONGLONG kServicePatienceMs = 30'000;  // timeout for a service that reports no new checkpoint
constexpr DWORD kServicePollMs = 50;

struct ServiceCloser {
  void operator()(SC_HANDLE handle) const { CloseServiceHandle(handle); }
  void operator()(HKEY key) const { RegCloseKey(key); }
  void operator()(HANDLE process) const { CloseHandle(process); }
};
using Service = std::unique_ptr<std::remove_pointer_t<SC_HANDLE>, ServiceCloser>;

// Opens a service. If `manager` is null, uses the local service control manager.
Result<Service> open_service(LPCWSTR name, DWORD access, SC_HANDLE manager = nullptr) {
  if (!name) return Error::InvalidParameter;
  const Service own(manager ? nullptr : OpenSCManagerW(nullptr, nullptr, SC_MANAGER_CONNECT));
  if (!manager && !own) return last_error();
  Service service(OpenServiceW(manager ? manager : own.get(), name, access));
  if (!service) return last_error();
  return service;
}

// Polls a service until `is_over` accepts its state, and returns that state. Times out if the service stops making
// progress.
template <class IsOver>
Result<DWORD> wait_for_service(SC_HANDLE service, const IsOver& is_over) {
  SERVICE_STATUS last = {};
  for (ULONGLONG since = GetTickCount64();; Sleep(kServicePollMs)) {
    SERVICE_STATUS status = {};
    if (!QueryServiceStatus(service, &status)) return last_error();
    const Result<bool> over = is_over(status.dwCurrentState);
    if (!over) return over.error();
    if (*over) return status.dwCurrentState;
    if (status.dwCurrentState != last.dwCurrentState || status.dwCheckPoint != last.dwCheckPoint)
      since = GetTickCount64();
    if (GetTickCount64() - since > std::max<ULONGLONG>(kServicePatienceMs, status.dwWaitHint)) return Error::Timeout;
    last = status;
  }
}

Status verify_service(SC_HANDLE service) {
  SERVICE_STATUS status = {};
  if (!QueryServiceStatus(service, &status)) return last_error();
  const bool is_active = status.dwCurrentState == SERVICE_RUNNING || status.dwCurrentState == SERVICE_START_PENDING;
  return is_active ? Error::None : error_of(ERROR_SERVICE_NOT_ACTIVE);
}

// Stops a service and waits until it has stopped. Repeats the stop request while the service cannot accept controls, as
// during its start.
Status stop_service(SC_HANDLE service) {
  bool is_asked = false;
  const auto is_stopped = [&](DWORD state) -> Result<bool> {
    if (state == SERVICE_STOPPED || state == SERVICE_STOP_PENDING || is_asked) return state == SERVICE_STOPPED;
    SERVICE_STATUS status = {};
    is_asked = ControlService(service, SERVICE_CONTROL_STOP, &status) != FALSE;
    const DWORD code = is_asked ? ERROR_SUCCESS : GetLastError();
    if (is_asked || code == ERROR_SERVICE_CANNOT_ACCEPT_CTRL || code == ERROR_SERVICE_NOT_ACTIVE) return false;
    return error_of(code);
  };
  return wait_for_service(service, is_stopped).error();
}

// Calls `query(buffer, size, &needed)` until the buffer is large enough, and returns the filled buffer.
template <class Query>
Result<Local> query_service(const Query& query) {
  for (DWORD size = 1024;;) {
    Local buffer = local_copy(std::string(size, '\0'));
    if (query(static_cast<BYTE*>(buffer.get()), size, &size)) return buffer;
    if (GetLastError() != ERROR_INSUFFICIENT_BUFFER) return last_error();
  }
}

Status start_on_demand(SC_HANDLE service) {
  const auto config = query_service([&](BYTE* buffer, DWORD size, DWORD* needed) {
    return QueryServiceConfigW(service, reinterpret_cast<QUERY_SERVICE_CONFIGW*>(buffer), size, needed);
  });
  if (!config) return config.error();
  const DWORD start = static_cast<const QUERY_SERVICE_CONFIGW*>(config->get())->dwStartType;
  if (start == SERVICE_DISABLED) return error_of(ERROR_SERVICE_DISABLED);
  if (start == SERVICE_DEMAND_START) return {};
  const BOOL changed = ChangeServiceConfigW(service, SERVICE_NO_CHANGE, SERVICE_DEMAND_START, SERVICE_NO_CHANGE,
                                            nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr);
  return changed ? Error::None : last_error();
}

Status never_restart(SC_HANDLE service) {
  const auto config = query_service([&](BYTE* buffer, DWORD size, DWORD* needed) {
    return QueryServiceConfig2W(service, SERVICE_CONFIG_FAILURE_ACTIONS, buffer, size, needed);
  });
  // Treat ERROR_INVALID_LEVEL as success, because Wine cannot query a service's failure actions.
  if (!config) return config.error() == error_of(ERROR_INVALID_LEVEL) ? Error::None : config.error();
  auto* const failures = static_cast<SERVICE_FAILURE_ACTIONSW*>(config->get());
  bool restarts = false;
  for (DWORD i = 0; i < failures->cActions; ++i) {
    if (failures->lpsaActions[i].Type != SC_ACTION_RESTART) continue;
    failures->lpsaActions[i].Type = SC_ACTION_NONE;
    restarts = true;
  }
  return !restarts || ChangeServiceConfig2W(service, SERVICE_CONFIG_FAILURE_ACTIONS, failures) ? Error::None
                                                                                               : last_error();
}

// Applies `change` to the Environment value in a service's registry key, which the service control manager adds to the
// system environment. Variables that other software has put in that value are kept.
template <class Change>
Status change_environment(LPCWSTR service, const Change& change) {
  constexpr WCHAR kValue[] = L"Environment";
  if (const auto known = open_service(service, SERVICE_QUERY_STATUS); !known) return known.error();
  HKEY handle = nullptr;
  const Text path = Text(L"SYSTEM\\CurrentControlSet\\Services\\") + service;
  if (const LONG code = RegOpenKeyExW(HKEY_LOCAL_MACHINE, path.c_str(), 0, KEY_QUERY_VALUE | KEY_SET_VALUE, &handle))
    return error_of(code);
  const std::unique_ptr<std::remove_pointer_t<HKEY>, ServiceCloser> key(handle);
  std::string block(1, '\0');
  LONG code = ERROR_MORE_DATA;
  while (code == ERROR_MORE_DATA) {
    auto cb = static_cast<DWORD>(block.size());
    code = RegQueryValueExW(handle, kValue, nullptr, nullptr, reinterpret_cast<BYTE*>(block.data()), &cb);
    block.resize(code == ERROR_FILE_NOT_FOUND ? 0 : cb);
  }
  if (code != ERROR_SUCCESS && code != ERROR_FILE_NOT_FOUND) return error_of(code);
  const Result<Environment> environment = change(environment_in(block));
  if (!environment) return environment.error();
  if (environment->empty()) return code == ERROR_SUCCESS ? error_of(RegDeleteValueW(handle, kValue)) : Error::None;
  block = block_of(*environment);
  return error_of(RegSetValueExW(handle, kValue, 0, REG_MULTI_SZ, reinterpret_cast<const BYTE*>(block.data()),
                                 static_cast<DWORD>(block.size())));
}

// Terminates a process and waits for its exit. With `offline`, first allows the process three seconds to exit by
// itself.
Status end_process(DWORD id, bool offline) {
  constexpr DWORD kGraceMs = 3000;
  if (id == 0 || id == GetCurrentProcessId()) return Error::InvalidParameter;
  const std::unique_ptr<void, ServiceCloser> process(OpenProcess(PROCESS_TERMINATE | SYNCHRONIZE, FALSE, id));
  // OpenProcess fails with ERROR_INVALID_PARAMETER if the process has already exited, which counts as success.
  if (!process) return last_error() == Error::InvalidParameter ? Error::None : last_error();
  if (WaitForSingleObject(process.get(), offline ? kGraceMs : 0) == WAIT_OBJECT_0) return {};
  const Error refused =
      // TerminateProcess also fails for a process that is already exiting, so report its error only if the wait below
      // times out.
      TerminateProcess(process.get(), 1) ? Error::Timeout : last_error();
  return WaitForSingleObject(process.get(), kServicePatienceMs) == WAIT_OBJECT_0 ? Error::None : refused;
}

// Logs a failure to change a service through the resource's LogEvent callback, and returns `code`.
DWORD logged(DWORD code, PLOG_EVENT_ROUTINE log, RESOURCE_HANDLE resource, LPCWSTR what, LPCWSTR service) {
  if (code != ERROR_SUCCESS && log)
    log(resource, LOG_ERROR, L"The %1 of the service %2 cannot be changed: error %3!u!.\n", what,
        service ? service : L"", code);
  return code;
}

}  // namespace

DWORD WINAPI ResUtilStartResourceService(LPCWSTR pszServiceName, LPSC_HANDLE phServiceHandle) {
  return guard([&]() -> Status {
    if (phServiceHandle) *phServiceHandle = nullptr;
    auto service = open_service(pszServiceName, MAXIMUM_ALLOWED);
    if (!service) return service.error();
    if (!StartServiceW(service->get(), 0, nullptr) && GetLastError() != ERROR_SERVICE_ALREADY_RUNNING)
      return last_error();
    const auto state = wait_for_service(service->get(), [](DWORD now) { return now != SERVICE_START_PENDING; });
    if (!state) return state.error();
    if (*state != SERVICE_RUNNING) return error_of(ERROR_SERVICE_NEVER_STARTED);
    if (phServiceHandle) *phServiceHandle = service->release();
    return {};
  });
}

DWORD WINAPI ResUtilVerifyService(SC_HANDLE hServiceHandle) {
  return guard([&] { return verify_service(hServiceHandle); });
}

DWORD WINAPI ResUtilVerifyResourceService(LPCWSTR pszServiceName) {
  return guard([&]() -> Status {
    const auto service = open_service(pszServiceName, SERVICE_QUERY_STATUS);
    return service ? verify_service(service->get()) : service.error();
  });
}

DWORD WINAPI ResUtilStopService(SC_HANDLE hServiceHandle) {
  return guard([&] { return stop_service(Service(hServiceHandle).get()); });
}

DWORD WINAPI ResUtilStopResourceService(LPCWSTR pszServiceName) {
  return guard([&]() -> Status {
    const auto service = open_service(pszServiceName, SERVICE_STOP | SERVICE_QUERY_STATUS);
    return service ? stop_service(service->get()) : service.error();
  });
}

DWORD WINAPI ResUtilSetResourceServiceStartParameters(LPCWSTR pszServiceName, SC_HANDLE schSCMHandle,
                                                      LPSC_HANDLE phService, PLOG_EVENT_ROUTINE pfnLogEvent,
                                                      RESOURCE_HANDLE hResourceHandle) {
  return ResUtilSetResourceServiceStartParametersEx(pszServiceName, schSCMHandle, phService, SERVICE_ALL_ACCESS,
                                                    pfnLogEvent, hResourceHandle);
}

DWORD WINAPI ResUtilSetResourceServiceStartParametersEx(LPCWSTR pszServiceName, SC_HANDLE schSCMHandle,
                                                        LPSC_HANDLE phService, DWORD dwDesiredAccess,
                                                        PLOG_EVENT_ROUTINE pfnLogEvent,
                                                        RESOURCE_HANDLE hResourceHandle) {
  const DWORD code = guard([&]() -> Status {
    if (phService) *phService = nullptr;
    auto service = open_service(pszServiceName, dwDesiredAccess, schSCMHandle);
    Status done = service ? start_on_demand(service->get()) : service.error();
    if (done) done = never_restart(service->get());
    if (done && phService) *phService = service->release();
    return done;
  });
  return logged(code, pfnLogEvent, hResourceHandle, L"start", pszServiceName);
}

DWORD WINAPI ResUtilSetResourceServiceEnvironment(LPCWSTR pszServiceName, HRESOURCE hResource,
                                                  PLOG_EVENT_ROUTINE pfnLogEvent, RESOURCE_HANDLE hResourceHandle) {
  const DWORD code = guard([&] {
    return change_environment(pszServiceName,
                              [&](Environment found) { return with_network_name(std::move(found), hResource); });
  });
  return logged(code, pfnLogEvent, hResourceHandle, L"environment", pszServiceName);
}

DWORD WINAPI ResUtilRemoveResourceServiceEnvironment(LPCWSTR pszServiceName, PLOG_EVENT_ROUTINE pfnLogEvent,
                                                     RESOURCE_HANDLE hResourceHandle) {
  const DWORD code = guard([&] { return change_environment(pszServiceName, without_network_name); });
  return logged(code, pfnLogEvent, hResourceHandle, L"environment", pszServiceName);
}

DWORD WINAPI ResUtilTerminateServiceProcessFromResDll(DWORD dwServicePid, BOOL bOffline, PDWORD pdwResourceState,
                                                      PLOG_EVENT_ROUTINE pfnLogEvent, RESOURCE_HANDLE hResourceHandle) {
  const DWORD code = guard([&] { return end_process(dwServicePid, bOffline != FALSE); });
  if (pdwResourceState)
    *pdwResourceState = code == ERROR_SUCCESS && bOffline ? ClusterResourceOffline : ClusterResourceFailed;
  if (code != ERROR_SUCCESS && pfnLogEvent)
    pfnLogEvent(hResourceHandle, LOG_ERROR, L"The process %1!u! of the service cannot be ended: error %2!u!.\n",
                dwServicePid, code);
  return code;
}
