#include "host/program/callbacks.hpp"

#include <cstdarg>
#include <cstring>
#include <map>

#include "base/error_names.hpp"
#include "host/contract/log_format.hpp"
#include "host/program/system.hpp"

namespace clus::host::callbacks {
namespace {

Server* the_server = nullptr;
thread_local const Call* current_call = nullptr;

Mutex controls_mutex;
Condition control_ended;
// Control calls in progress, by call number. The value is the status from EndControlCall, once the DLL has given it.
std::map<std::uint64_t, std::optional<DWORD>> open_controls;

Handle handle_of(RESOURCE_HANDLE handle) { return reinterpret_cast<Handle>(handle); }

// Runs `use` on the host's Monitor under its lock. Preserves the thread's last error, which the calling DLL may still
// need.
template <class Use>
auto with_monitor(Use use) {
  struct LastError {
    const DWORD kept = GetLastError();
    ~LastError() { SetLastError(kept); }
  } const last_error;
  return the_server->with_monitor(use);
}

Reported reported(const CLUSTER_RESOURCE_STATE& state) {
  int number = 0;  // read as int, because the DLL may pass a value outside the enumeration
  std::memcpy(&number, &state, sizeof number);
  switch (number) {
    case ClusterResourceOnline:
      return Reported::Online;
    case ClusterResourceOffline:
      return Reported::Offline;
    case ClusterResourceFailed:
      return Reported::Failed;
    case ClusterResourceOnlinePending:
      return Reported::OnlinePending;
    case ClusterResourceOfflinePending:
      return Reported::OfflinePending;
    case ClusterResourceCannotComeOnlineOnThisNode:
      return Reported::NotOnThisNode;
    case ClusterResourceCannotComeOnlineOnAnyNode:
      return Reported::NotOnAnyNode;
    default:
      return Reported::Unknown;
  }
}

template <class Status>
DWORD take_report(RESOURCE_HANDLE handle, const Status* status, DWORD code) {
  Report report;
  if (status)
    report = {reported(status->ResourceState), status->CheckPoint, reinterpret_cast<Event>(status->EventHandle), code};
  const bool goes_on = with_monitor([&](Monitor& monitor) { return monitor.report(handle_of(handle), report); });
  return goes_on ? ResourceExitStateContinue : ResourceExitStateTerminate;
}

DWORD WINAPI set_resource_status_ex(RESOURCE_HANDLE handle, PRESOURCE_STATUS_EX status) {
  return take_report(handle, status, status ? status->ApplicationSpecificErrorCode : 0);
}

void log_event(RESOURCE_HANDLE handle, LOG_LEVEL level, LPCWSTR format, ...) {
  if (!format) return;
  std::va_list arguments;
  va_start(arguments, format);
  const Formatted line = format_event(reinterpret_cast<const char16_t*>(format), [&](bool has_64_bits) {
    if (has_64_bits) return va_arg(arguments, std::uint64_t);
    return std::uint64_t{va_arg(arguments, std::uintptr_t)};
  });
  va_end(arguments);
  const log::Level ours = level == LOG_INFORMATION ? log::Level::Info
                          : level == LOG_WARNING   ? log::Level::Warning
                                                   : log::Level::Error;
  with_monitor([&](Monitor& monitor) { monitor.log(handle_of(handle), ours, line.text); });
  if (line.is_wrong) warn(handle_of(handle), Rule::LogFormat, "LogEvent was given a format that it cannot fill");
}

DWORD WINAPI signal_failure(RESOURCE_HANDLE handle, FAILURE_TYPE, DWORD code) {
  const std::string why = "called SignalFailure with " + error_in_words(from_win32(code));
  with_monitor([&](Monitor& monitor) { monitor.signal_failure(handle_of(handle), why); });
  return ERROR_SUCCESS;
}

DWORD no_such_control(const std::string& callback) {
  warn(0, Rule::WrongHandle,
       "The DLL called " + callback + " with a context that does not belong to a pending control");
  return ERROR_INVALID_PARAMETER;
}

// Returns whether the control call `context` is still pending. If so, and `status` is given, completes the call.
bool touch_control(PRES_CTL_CTX context, std::optional<DWORD> status) {
  const std::lock_guard lock(controls_mutex);
  const auto found = open_controls.find(static_cast<std::uint64_t>(context));
  if (found == open_controls.end() || found->second) return false;
  found->second = status;
  control_ended.notify_all();
  return true;
}

DWORD WINAPI end_control(PRES_CTL_CTX context, DWORD status) {
  return touch_control(context, status) ? DWORD{ERROR_SUCCESS} : no_such_control("EndControlCall");
}

DWORD WINAPI extend_control(PRES_CTL_CTX context, DWORD timeout_ms) {
  if (!touch_control(context, std::nullopt)) return no_such_control("ExtendControlCall");
  with_monitor([&](Monitor& monitor) { monitor.extend(static_cast<std::uint64_t>(context), timeout_ms); });
  return ERROR_SUCCESS;
}

constexpr const char* kUnsupported[] = {"SetResourceLockedMode",        "SetResourceInMemoryNodeLocalProperties",
                                        "RaiseResTypeNotification",     "ChangeResourceProcessForDumps",
                                        "ChangeResTypeProcessForDumps", "SetInternalState",
                                        "SetResourceLockedModeEx",      "RequestDump",
                                        "SetResourceWprPolicy",         "ArmWprWatchdogForCurrentResourceCall"};

// The stub for an unsupported callback. The parameter types are deduced from the callback table, because on x86 a
// stdcall function must pop its arguments.
template <int kIndex, class... Arguments>
DWORD WINAPI unsupported(Arguments...) {
  warn(0, Rule::Unsupported, std::string("The DLL called ") + kUnsupported[kIndex]);
  return ERROR_CALL_NOT_IMPLEMENTED;
}

void WINAPI observe(const char* function) {
  const Call* const call = current_call;
  const auto rule = rule_against(function, call ? std::optional(call->entry) : std::nullopt);
  if (!rule) return;
  const std::string caller = !call                        ? "A thread of the DLL"
                             : call->entry == Entry::Load ? "DllMain"
                                                          : name_of(call->entry);
  warn(call ? call->handle : 0, *rule, caller + " called " + function);
}

}  // namespace

void lead_to(Server& server) {
  the_server = &server;
  using Observe = DWORD(WINAPI*)(void(WINAPI*)(const char*));
  if (const auto found = system::find_in_clusapi("ClusapiObserveCalls")) reinterpret_cast<Observe>(found)(observe);
}

PCLRES_CALLBACK_FUNCTION_TABLE table() {
  static CLRES_CALLBACK_FUNCTION_TABLE callbacks = {
      log_event,      set_resource_status_ex, unsupported<0>, signal_failure, unsupported<1>, end_control,
      end_control,    extend_control,         extend_control, unsupported<2>, unsupported<3>, unsupported<4>,
      unsupported<5>, unsupported<6>,         unsupported<7>, unsupported<8>, unsupported<9>};
  return &callbacks;
}

DWORD WINAPI set_resource_status(RESOURCE_HANDLE handle, PRESOURCE_STATUS status) {
  return take_report(handle, status, 0);
}

void warn(Handle handle, Rule rule, const std::string& deed) {
  with_monitor([&](Monitor& monitor) { monitor.warn(handle, rule, deed); });
}

Within::Within(const Call& call) : began_(SteadyClock().now()) { current_call = &call; }

Within::~Within() {
  const Millis took = SteadyClock().now() - began_;
  with_monitor([&](Monitor& monitor) { monitor.note_duration(*current_call, took); });
  current_call = nullptr;
}

OpenControl::OpenControl(const Call& call) : number_(call.number) {
  const std::lock_guard lock(controls_mutex);
  open_controls[number_] = std::nullopt;
}

OpenControl::~OpenControl() {
  const std::lock_guard lock(controls_mutex);
  open_controls.erase(number_);
}

DWORD OpenControl::await() {
  with_monitor([&](Monitor& monitor) { monitor.continues(number_); });
  std::unique_lock lock(controls_mutex);
  while (!open_controls[number_]) control_ended.wait(lock);
  return *open_controls[number_];
}

}  // namespace clus::host::callbacks
