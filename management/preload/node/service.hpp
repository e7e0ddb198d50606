#pragma once
// Service control hooks that simulate ClusSvc and the services of roles. table.cpp names the function that each hook
// replaces.
//
// The handle of a simulated service, or of another simulated computer's service manager, is really a handle of the
// local manager with only SC_MANAGER_CONNECT. So a function without a hook fails, and changes nothing.
//
// The program owns the handle. A HandleMap holds the immutable Manager or Service until CloseServiceHandle. Every query
// reads the current state from clusapi.dll. Thread-safe.
#include <windows.h>
#include <winsvc.h>

#include <cstring>
#include <utility>

#include "preload/files.hpp"
#include "preload/node/hook.hpp"
#include "preload/node/session.hpp"

namespace clus::preload::service {

inline constexpr wchar_t kName[] = L"ClusSvc";

struct Manager {
  std::wstring computer;
  bool is_local;  // the manager belongs to the program's own node, and so also shows the real services
  Addressed addressed;
  DWORD access;
};

struct Service {
  std::wstring computer, name;
  DWORD access;
  Computers computers{};

  ServiceFacts status(DWORD right) const;
};

struct ListFilter {
  DWORD types, states;
  bool names_group = false;
  int level = SC_ENUM_PROCESS_INFO;
};

inline HandleMap<Manager>& managers() { return HandleMap<Manager>::instance(); }
inline HandleMap<Service>& services() { return HandleMap<Service>::instance(); }

// Describes the service control manager of a simulated computer, or returns nothing if `machine` is real. This function
// and the next four throw a Refusal on failure.
std::optional<Manager> simulated_manager(const std::wstring& machine, DWORD access);
SC_HANDLE open_simulated_manager(const Manager& manager, const wchar_t* database);
SC_HANDLE open_simulated(const Manager& manager, const std::wstring& name, DWORD access);
std::optional<std::wstring> other_name(const Manager& manager, const std::wstring& name, bool is_display_name);
void start_simulated(const Service& service, const std::vector<std::wstring>& arguments);

// These throw a Refusal for a missing access right, an invalid list filter and an invalid stop reason.
void require_right_to_list(const Manager& manager);
void check_filter(const ListFilter& filter);
void check_stop_reason(DWORD reason, const std::wstring& comment);

SERVICE_STATUS_PROCESS status_of(const ServiceFacts& service);
BOOL send_control(const Service& service, DWORD code, void* status, std::size_t cb_status);

// Prepares a service query's output buffer for a result of `cb_result` bytes: stores that size in `cb_needed`, and
// zeroes those bytes. Throws a Refusal if the buffer is too small.
void prepare_buffer(void* buffer, DWORD cb, DWORD* cb_needed, std::size_t cb_result);

// Copies `text` and a terminator to `next`, advances `next` past them, and returns the copy.
template <class Char>
Char* put_string(Char*& next, const std::basic_string<Char>& text) {
  next[text.copy(next, text.size())] = 0;
  return std::exchange(next, next + text.size() + 1);
}

BOOL WINAPI close(SC_HANDLE handle);
BOOL WINAPI query_status(SC_HANDLE handle, SERVICE_STATUS* status);
BOOL WINAPI query_status_ex(SC_HANDLE handle, SC_STATUS_TYPE level, BYTE* buffer, DWORD cb, DWORD* cb_needed);
BOOL WINAPI control(SC_HANDLE handle, DWORD code, SERVICE_STATUS* status);

template <class Char>
SC_HANDLE WINAPI open_manager(const Char* machine, const Char* database, DWORD access) {
  SC_HANDLE handle = nullptr;
  const BOOL is_decided = succeeds([&] {
    if (const auto manager = simulated_manager(decode(machine), access))
      handle = open_simulated_manager(*manager, database ? decode(database).c_str() : nullptr);
  });
  return handle || !is_decided ? handle
                               : call_original<&open_manager<Char>>(
                                     machine, database, session::manager_rights(access, Addressed::Locally));
}

template <class Char>
SC_HANDLE WINAPI open(SC_HANDLE of, const Char* name, DWORD access) {
  SC_HANDLE handle = nullptr;
  const auto manager = managers().find(of);
  if (manager && !succeeds([&] { handle = open_simulated(*manager, decode(name), access); })) return nullptr;
  const Addressed addressed = manager ? manager->addressed : Addressed::Locally;
  return handle ? handle : call_original<&open<Char>>(of, name, session::service_rights(access, addressed));
}

template <class Char>
BOOL WINAPI start(SC_HANDLE handle, DWORD count, const Char** arguments) {
  const auto service = services().find(handle);
  if (!service) return call_original<&start<Char>>(handle, count, arguments);
  return succeeds([&] {
    std::vector<std::wstring> words;
    for (DWORD i = 0; arguments && i < count; ++i) words.push_back(decode(arguments[i]));
    start_simulated(*service, words);
  });
}

template <class Char>
BOOL WINAPI control_ex(SC_HANDLE handle, DWORD code, DWORD level, SERVICE_CONTROL_STATUS_REASON_PARAMSW* parameters) {
  const auto service = services().find(handle);
  if (!service && !original_address<&control_ex<Char>>)
    return succeeds([] { throw Refusal{ERROR_CALL_NOT_IMPLEMENTED}; });
  if (!service) return call_original<&control_ex<Char>>(handle, code, level, parameters);
  const BOOL is_valid = succeeds([&] {
    if (level != SERVICE_CONTROL_STATUS_REASON_INFO) throw Refusal{ERROR_INVALID_LEVEL};
    if (!parameters) throw Refusal{ERROR_INVALID_PARAMETER};
    if (code == SERVICE_CONTROL_STOP)
      check_stop_reason(parameters->dwReason, decode(reinterpret_cast<const Char*>(parameters->pszComment)));
  });
  return is_valid && send_control(*service, code, &parameters->ServiceStatus, sizeof parameters->ServiceStatus);
}

template <class Char>
BOOL WINAPI query_config(SC_HANDLE handle, ByChar<Char, QUERY_SERVICE_CONFIGA, QUERY_SERVICE_CONFIGW>* config, DWORD cb,
                         DWORD* cb_needed) {
  const auto service = services().find(handle);
  if (!service) return call_original<&query_config<Char>>(handle, config, cb, cb_needed);
  return succeeds([&] {
    const ServiceFacts facts = service->status(SERVICE_QUERY_CONFIG);
    const auto path = encode<Char>(facts.path), account = encode<Char>(facts.account),
               display_name = encode<Char>(facts.display_name);
    constexpr std::size_t kTerminators = 5;  // nulls after the three strings, and two for the empty dependency list
    const std::size_t cch = path.size() + account.size() + display_name.size() + kTerminators;
    prepare_buffer(config, cb, cb_needed, sizeof *config + cch * sizeof(Char));
    auto* next = reinterpret_cast<Char*>(config + 1);
    config->dwServiceType = SERVICE_WIN32_OWN_PROCESS;
    config->dwStartType = facts.start_type;
    config->dwErrorControl = SERVICE_ERROR_NORMAL;
    config->lpBinaryPathName = put_string(next, path);
    config->lpServiceStartName = put_string(next, account);
    config->lpDisplayName = put_string(next, display_name);
    config->lpLoadOrderGroup = config->lpDependencies = next;
  });
}

// Returns the size of the structure for an information level of QueryServiceConfig2.
std::size_t size_of_setting(DWORD level);

// Hook of QueryServiceConfig2. A simulated service has only a description; all other settings read as zero.
template <class Char>
BOOL WINAPI query_setting(SC_HANDLE handle, DWORD level, Char** buffer, DWORD cb, DWORD* cb_needed) {
  const auto service = services().find(handle);
  if (!service) return call_original<&query_setting<Char>>(handle, level, buffer, cb, cb_needed);
  return succeeds([&] {
    const auto text = encode<Char>(service->status(SERVICE_QUERY_CONFIG).description);
    if (level != SERVICE_CONFIG_DESCRIPTION) return prepare_buffer(buffer, cb, cb_needed, size_of_setting(level));
    prepare_buffer(buffer, cb, cb_needed, sizeof(SERVICE_DESCRIPTIONW) + (text.size() + 1) * sizeof(Char));
    auto* next = reinterpret_cast<Char*>(buffer + 1);
    *buffer = put_string(next, text);
  });
}

template <class Char>
BOOL WINAPI list_dependents(SC_HANDLE handle, DWORD state, void* buffer, DWORD cb, DWORD* cb_needed, DWORD* count) {
  const auto service = services().find(handle);
  if (!service || !cb_needed || !count)
    return call_original<&list_dependents<Char>>(handle, state, buffer, cb, cb_needed, count);
  *cb_needed = *count = 0;
  return succeeds([&] {
    service->status(SERVICE_ENUMERATE_DEPENDENTS);
    check_filter({SERVICE_WIN32, state});
  });
}

template <class Char, bool IsDisplayName>
BOOL WINAPI translate_name(SC_HANDLE of, const Char* name, Char* buffer, DWORD* cch) {
  std::optional<std::wstring> other;
  const auto manager = cch ? managers().find(of) : nullptr;
  if (manager && !succeeds([&] { other = other_name(*manager, decode(name), IsDisplayName); })) return FALSE;
  if (!other) return call_original<&translate_name<Char, IsDisplayName>>(of, name, buffer, cch);
  return succeeds([&] {
    const auto text = encode<Char>(*other);
    const DWORD capacity = std::exchange(*cch, static_cast<DWORD>(text.size()));
    if (!buffer || capacity <= text.size()) throw Refusal{ERROR_INSUFFICIENT_BUFFER};
    put_string(buffer, text);
  });
}

}  // namespace clus::preload::service
