#include "preload/node/service.hpp"

namespace clus::preload::service {
namespace {

DWORD specific_rights(DWORD access) {
  if ((access & (GENERIC_ALL | MAXIMUM_ALLOWED)) != 0) return SERVICE_ALL_ACCESS;
  if ((access & GENERIC_READ) != 0)
    access |= SERVICE_QUERY_CONFIG | SERVICE_QUERY_STATUS | SERVICE_INTERROGATE | SERVICE_ENUMERATE_DEPENDENTS;
  if ((access & GENERIC_EXECUTE) != 0)
    access |= SERVICE_START | SERVICE_STOP | SERVICE_PAUSE_CONTINUE | SERVICE_USER_DEFINED_CONTROL;
  return access;
}

SC_HANDLE open_local_manager(const wchar_t* database, DWORD access) {
  const SC_HANDLE handle = OpenSCManagerW(nullptr, database, access);
  if (!handle) throw Refusal{GetLastError()};
  return handle;
}

}  // namespace

ComputerStatus reach(const std::wstring& computer) {
  ComputerStatus status = Computers().status(computer);
  if (!status.is_on && !status.is_own()) throw Refusal{RPC_S_SERVER_UNAVAILABLE};
  return status;
}

ComputerStatus Service::status(DWORD right) const {
  if ((access & right) != right) throw Refusal{ERROR_ACCESS_DENIED};
  ComputerStatus now = reach(computer);
  if (!now.has_service) throw Refusal{ERROR_SERVICE_MARKED_FOR_DELETE};
  return now;
}

std::optional<Manager> simulated_manager(const std::wstring& machine) {
  if (machine.empty() || machine == L".") return Manager{own_name(), true};
  const ComputerStatus status = reach(machine);
  if (!status.is_known && !status.is_own()) return {};
  return Manager{status.name, status.is_own()};
}

SC_HANDLE open_simulated_manager(const Manager& manager, const wchar_t* database, DWORD access) {
  const SC_HANDLE handle =
      open_local_manager(database, manager.is_local ? session::manager_rights(access) : SC_MANAGER_CONNECT);
  managers().add(handle, std::make_shared<Manager>(manager));
  return handle;
}

SC_HANDLE open_simulated(const Manager& manager, const std::wstring& name, DWORD access) {
  const bool is_ours = same_path(name, kName);
  if (!is_ours && manager.is_local) return nullptr;
  auto service = std::make_shared<Service>(Service{manager.computer, specific_rights(access)});
  if (!reach(manager.computer).has_service || !is_ours) throw Refusal{ERROR_SERVICE_DOES_NOT_EXIST};
  const SC_HANDLE handle = open_local_manager(nullptr, SC_MANAGER_CONNECT);
  services().add(handle, std::move(service));
  return handle;
}

std::optional<std::wstring> other_name(const Manager& manager, const std::wstring& name, bool is_display_name) {
  if (manager.is_local && !is_display_name && !same_path(name, kName)) return {};
  const ComputerStatus computer = reach(manager.computer);
  const bool is_ours = same_path(name, is_display_name ? computer.display_name : kName);
  if (!is_ours && manager.is_local) return {};
  if (!is_ours || !computer.has_service) throw Refusal{ERROR_SERVICE_DOES_NOT_EXIST};
  return is_display_name ? kName : computer.display_name;
}

// The process ID stays 0: a program might kill any other one.
SERVICE_STATUS_PROCESS status_of(const ComputerStatus& computer) {
  SERVICE_STATUS_PROCESS status{};
  status.dwServiceType = SERVICE_WIN32_OWN_PROCESS;
  status.dwCurrentState = computer.is_running ? SERVICE_RUNNING : SERVICE_STOPPED;
  status.dwControlsAccepted = computer.is_running ? SERVICE_ACCEPT_STOP | SERVICE_ACCEPT_SHUTDOWN : 0;
  status.dwWin32ExitCode = computer.is_enabled ? ERROR_SUCCESS : ERROR_SERVICE_NEVER_STARTED;
  return status;
}

// SERVICE_STATUS is the beginning of SERVICE_STATUS_PROCESS.
BOOL send_control(const Service& service, DWORD code, void* status, std::size_t cb_status) {
  return succeeds([&] {
    if (!status) throw Refusal{ERROR_INVALID_ADDRESS};
    const bool stops = code == SERVICE_CONTROL_STOP, asks = code == SERVICE_CONTROL_INTERROGATE;
    const bool was_running = service.status(stops ? SERVICE_STOP : asks ? SERVICE_INTERROGATE : 0).is_running;
    if (stops && was_running) service.computers.set_service(service.computer, false);
    const SERVICE_STATUS_PROCESS now = status_of(service.status(0));
    std::memcpy(status, &now, cb_status);
    if (!was_running) throw Refusal{ERROR_SERVICE_NOT_ACTIVE};
    if (!stops && !asks) throw Refusal{ERROR_INVALID_SERVICE_CONTROL};
  });
}

void prepare_buffer(void* buffer, DWORD cb, DWORD* cb_needed, std::size_t cb_result) {
  if (!cb_needed) throw Refusal{ERROR_INVALID_ADDRESS};
  *cb_needed = static_cast<DWORD>(cb_result);
  if (!buffer || cb < cb_result) throw Refusal{ERROR_INSUFFICIENT_BUFFER};
  std::memset(buffer, 0, cb_result);
}

std::size_t size_of_setting(DWORD level) {
  constexpr DWORD kTriggers = 8, kLaunchProtected = 12;  // MinGW lacks their names
  switch (level) {
    case SERVICE_CONFIG_FAILURE_ACTIONS:
      return sizeof(SERVICE_FAILURE_ACTIONSW);
    case SERVICE_CONFIG_REQUIRED_PRIVILEGES_INFO:
      return sizeof(void*);
    case kTriggers:
      return 3 * sizeof(void*);
    case SERVICE_CONFIG_DELAYED_AUTO_START_INFO:
    case SERVICE_CONFIG_FAILURE_ACTIONS_FLAG:
    case SERVICE_CONFIG_SERVICE_SID_INFO:
    case SERVICE_CONFIG_PRESHUTDOWN_INFO:
    case kLaunchProtected:
      return sizeof(DWORD);
    default:
      throw Refusal{ERROR_INVALID_LEVEL};
  }
}

BOOL WINAPI close(SC_HANDLE handle) {
  error_of([&] {
    managers().remove(handle);
    services().remove(handle);
  });
  return call_original<&close>(handle);
}

BOOL WINAPI query_status(SC_HANDLE handle, SERVICE_STATUS* status) {
  const auto service = services().find(handle);
  if (!service || !status) return call_original<&query_status>(handle, status);
  return succeeds([&] {
    const SERVICE_STATUS_PROCESS now = status_of(service->status(SERVICE_QUERY_STATUS));
    std::memcpy(status, &now, sizeof *status);
  });
}

BOOL WINAPI query_status_ex(SC_HANDLE handle, SC_STATUS_TYPE level, BYTE* buffer, DWORD cb, DWORD* cb_needed) {
  const auto service = services().find(handle);
  if (!service) return call_original<&query_status_ex>(handle, level, buffer, cb, cb_needed);
  return succeeds([&] {
    if (level != SC_STATUS_PROCESS_INFO) throw Refusal{ERROR_INVALID_LEVEL};
    const SERVICE_STATUS_PROCESS now = status_of(service->status(SERVICE_QUERY_STATUS));
    prepare_buffer(buffer, cb, cb_needed, sizeof now);
    std::memcpy(buffer, &now, sizeof now);
  });
}

BOOL WINAPI control(SC_HANDLE handle, DWORD code, SERVICE_STATUS* status) {
  const auto service = services().find(handle);
  return service ? send_control(*service, code, status, sizeof *status) : call_original<&control>(handle, code, status);
}

}  // namespace clus::preload::service
