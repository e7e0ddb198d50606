#include "preload/node/service.hpp"

#include "preload/report.hpp"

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

// Opens the real service control manager. Retries with read access if denied, because the program counts as an
// administrator of its simulated computer, but may not be one on the real computer.
SC_HANDLE open_local_manager(const wchar_t* database, DWORD access) {
  SC_HANDLE handle = OpenSCManagerW(nullptr, database, access);
  if (!handle && GetLastError() == ERROR_ACCESS_DENIED) handle = OpenSCManagerW(nullptr, database, GENERIC_READ);
  if (!handle) throw Refusal{GetLastError()};
  return handle;
}

std::optional<ServiceFacts> find_service(const std::wstring& computer, const std::wstring& name,
                                         std::wstring ServiceFacts::*member = &ServiceFacts::name) {
  for (ServiceFacts& each : Computers().services(computer))
    if (same_path(each.*member, name)) return std::move(each);
  return {};
}

// Checks that the real service `name` is visible through `manager`, and otherwise throws ERROR_SERVICE_DOES_NOT_EXIST.
// Real services are visible only on the program's own simulated node, and a real ClusSvc never is.
void require_of_host(const Manager& manager, const std::wstring& name) {
  if (!manager.is_local || same_path(name, kName)) throw Refusal{ERROR_SERVICE_DOES_NOT_EXIST};
}

void require_cluster_service(const ServiceFacts& service) {
  if (service.resource.empty()) return;
  report(L"The service " + service.name + L" follows the resource \"" + service.resource +
         L"\". Start or stop that instead.");
  throw Refusal{ERROR_NOT_SUPPORTED};
}

// Returns the access right that a control code requires. Source: Microsoft, "ControlService".
DWORD right_to_send(DWORD code) {
  constexpr DWORD kFirstOfUser = 128, kLastOfUser = 255;
  if (code == SERVICE_CONTROL_STOP) return SERVICE_STOP;
  if (code == SERVICE_CONTROL_INTERROGATE) return SERVICE_INTERROGATE;
  if (code >= kFirstOfUser && code <= kLastOfUser) return SERVICE_USER_DEFINED_CONTROL;
  if (code == 0 || code == SERVICE_CONTROL_SHUTDOWN || code > SERVICE_CONTROL_NETBINDDISABLE)
    throw Refusal{ERROR_INVALID_PARAMETER};
  return SERVICE_PAUSE_CONTINUE;
}

// Returns whether `reason` is a valid stop reason. Source: Microsoft, "SERVICE_CONTROL_STATUS_REASON_PARAMS".
bool is_stop_reason(DWORD reason) {
  const DWORD general = reason & 0xFF00'0000, major = reason & 0x00FF'0000, minor = reason & 0xFFFF;
  if ((general & SERVICE_STOP_REASON_FLAG_CUSTOM) != 0)
    return major >= SERVICE_STOP_REASON_MAJOR_MIN_CUSTOM && minor >= SERVICE_STOP_REASON_MINOR_MIN_CUSTOM;
  return (general == SERVICE_STOP_REASON_FLAG_PLANNED || general == SERVICE_STOP_REASON_FLAG_UNPLANNED) && major != 0 &&
         major < SERVICE_STOP_REASON_MAJOR_MAX && minor != 0 && minor < SERVICE_STOP_REASON_MINOR_MAX;
}

}  // namespace

ServiceFacts Service::status(DWORD right) const {
  if ((access & right) != right) throw Refusal{ERROR_ACCESS_DENIED};
  auto now = find_service(computer, name);
  if (!now) throw Refusal{ERROR_SERVICE_MARKED_FOR_DELETE};
  return *std::move(now);
}

std::optional<Manager> simulated_manager(const std::wstring& machine, DWORD access) {
  if (is_local_machine(machine) && !own_name().empty()) return Manager{own_name(), true, Addressed::Locally, access};
  const auto computer = reach_simulated(machine, RPC_S_SERVER_UNAVAILABLE);
  if (!computer) return {};
  return Manager{computer->name, computer->is_own(), Addressed::ByName, access};
}

SC_HANDLE open_simulated_manager(const Manager& manager, const wchar_t* database) {
  const SC_HANDLE handle = open_local_manager(
      database, manager.is_local ? session::manager_rights(manager.access, manager.addressed) : SC_MANAGER_CONNECT);
  managers().add(handle, std::make_shared<Manager>(manager));
  return handle;
}

SC_HANDLE open_simulated(const Manager& manager, const std::wstring& name, DWORD access) {
  auto service = std::make_shared<Service>(Service{manager.computer, name, specific_rights(access)});
  if (!find_service(manager.computer, name)) {
    require_of_host(manager, name);
    return nullptr;
  }
  const SC_HANDLE handle = open_local_manager(nullptr, SC_MANAGER_CONNECT);
  services().add(handle, std::move(service));
  return handle;
}

std::optional<std::wstring> other_name(const Manager& manager, const std::wstring& name, bool is_display_name) {
  const auto member = is_display_name ? &ServiceFacts::display_name : &ServiceFacts::name;
  if (const auto found = find_service(manager.computer, name, member))
    return is_display_name ? found->name : found->display_name;
  require_of_host(manager, name);
  return {};
}

void start_simulated(const Service& service, const std::vector<std::wstring>& arguments) {
  const ServiceFacts facts = service.status(SERVICE_START);
  require_cluster_service(facts);
  StartOptions options;
  for (const std::wstring& each : arguments) {
    if (matches_any(L"%fq,%forcequorum,%fixquorum", each))
      options.forces_quorum = true;
    else if (matches_any(L"%cq,%clearquarantine", each))
      options.clears_quarantine = true;
    else if (!same_path(each, kName))
      throw Refusal{ERROR_NOT_SUPPORTED};
  }
  // Ignore /forcequorum and /clearquarantine if the service cannot start, so that the call fails with the usual error
  // (already running, or disabled).
  const bool can_start =
      facts.start_type != SERVICE_DISABLED && (facts.state == SERVICE_STOPPED || options.clears_quarantine);
  service.computers.start_service(service.computer, can_start ? options : StartOptions());
}

void require_right_to_list(const Manager& manager) {
  if ((manager.access & (SC_MANAGER_ENUMERATE_SERVICE | GENERIC_READ | GENERIC_ALL | MAXIMUM_ALLOWED)) == 0)
    throw Refusal{ERROR_ACCESS_DENIED};
}

void check_filter(const ListFilter& filter) {
  if (filter.level != SC_ENUM_PROCESS_INFO) throw Refusal{ERROR_INVALID_LEVEL};
  if (filter.types == 0 || filter.states == 0 || filter.states > SERVICE_STATE_ALL)
    throw Refusal{ERROR_INVALID_PARAMETER};
}

void check_stop_reason(DWORD reason, const std::wstring& comment) {
  constexpr std::size_t kLongestComment = 127;
  if (!is_stop_reason(reason) || comment.size() > kLongestComment) throw Refusal{ERROR_INVALID_PARAMETER};
}

// Builds the status of a simulated service. The process ID stays 0, because a program might kill whichever process has
// the reported ID.
SERVICE_STATUS_PROCESS status_of(const ServiceFacts& service) {
  constexpr DWORD kWaitHint_ms = 30'000;
  SERVICE_STATUS_PROCESS status{};
  status.dwServiceType = SERVICE_WIN32_OWN_PROCESS;
  status.dwCurrentState = service.state;
  status.dwControlsAccepted = service.state == SERVICE_RUNNING ? SERVICE_ACCEPT_STOP | SERVICE_ACCEPT_SHUTDOWN : 0;
  status.dwWin32ExitCode = service.start_type == SERVICE_DISABLED ? ERROR_SERVICE_NEVER_STARTED : ERROR_SUCCESS;
  if (service.state != SERVICE_RUNNING && service.state != SERVICE_STOPPED) status.dwWaitHint = kWaitHint_ms;
  return status;
}

// Performs ControlService on a simulated service. `status` is a SERVICE_STATUS_PROCESS, or its prefix SERVICE_STATUS.
// The errors follow the table of states in Microsoft's "ControlService".
BOOL send_control(const Service& service, DWORD code, void* status, std::size_t cb_status) {
  return succeeds([&] {
    if (!status) throw Refusal{ERROR_INVALID_ADDRESS};
    const bool stops = code == SERVICE_CONTROL_STOP, asks = code == SERVICE_CONTROL_INTERROGATE;
    const ServiceFacts before = service.status(right_to_send(code));
    if (stops && before.state == SERVICE_RUNNING) {
      require_cluster_service(before);
      service.computers.stop_service(service.computer);
    }
    const SERVICE_STATUS_PROCESS now = status_of(service.status(0));
    std::memcpy(status, &now, cb_status);
    if (before.state == SERVICE_STOPPED) throw Refusal{ERROR_SERVICE_NOT_ACTIVE};
    if (stops && before.state == SERVICE_START_PENDING) throw Refusal{ERROR_INVALID_SERVICE_CONTROL};
    if (before.state != SERVICE_RUNNING) throw Refusal{ERROR_SERVICE_CANNOT_ACCEPT_CTRL};
    if (!stops && !asks) throw Refusal{ERROR_INVALID_SERVICE_CONTROL};
  });
}

void prepare_buffer(void* buffer, DWORD cb, DWORD* cb_needed, std::size_t cb_result) {
  if (!cb_needed) throw Refusal{ERROR_INVALID_ADDRESS};
  constexpr DWORD kLargestBuffer = 8192;
  if (cb > kLargestBuffer) throw Refusal{RPC_S_INVALID_BOUND};  // the code is from issue 1263 of eXist-db
  *cb_needed = static_cast<DWORD>(cb_result);
  if (!buffer || cb < cb_result) throw Refusal{ERROR_INSUFFICIENT_BUFFER};
  std::memset(buffer, 0, cb_result);
}

std::size_t size_of_setting(DWORD level) {
  constexpr DWORD kTriggers = 8, kLaunchProtected = 12;  // MinGW lacks these two SERVICE_CONFIG_* levels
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
