#pragma once
// Registry hooks that simulate HKLM\Cluster, the keys of ClusSvc, and the registry of other simulated computers.
// table.cpp names the function that each hook replaces.
//
// All registry functions end in a few calls from kernelbase.dll to ntdll.dll. The handle of a simulated key really
// refers to a volatile system key, and has no read or write access. So Windows itself rejects every change.
//
// The program owns the handle. A HandleMap holds the simulated key until the NtClose hook removes it. Thread-safe.
#include <windows.h>
#include <winternl.h>

#include "preload/node/hook.hpp"

namespace clus::preload::hive {

NTSTATUS NTAPI open(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name);
NTSTATUS NTAPI open_ex(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name, ULONG options);
NTSTATUS NTAPI create(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name, ULONG title, void* key_class,
                      ULONG options, ULONG* disposition);
NTSTATUS NTAPI close(HANDLE handle);
NTSTATUS NTAPI query(HANDLE handle, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed);
NTSTATUS NTAPI list_subkey(HANDLE handle, ULONG index, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed);
NTSTATUS NTAPI query_value(HANDLE handle, UNICODE_STRING* name, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed);
NTSTATUS NTAPI list_value(HANDLE handle, ULONG index, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed);

// Hooks of NtSetValueKey and NtDeleteValueKey, which keep a PowerShell session on a simulated computer from changing
// the real registry. Restricting access at open is not enough: Windows opens HKEY_CURRENT_USER without our hooks.
NTSTATUS NTAPI set_value(HANDLE handle, UNICODE_STRING* name, ULONG title, ULONG type, void* data, ULONG cb);
NTSTATUS NTAPI delete_value(HANDLE handle, UNICODE_STRING* name);

bool is_simulated(HANDLE handle);

// Hook of RegSaveKey(Ex): fails for a simulated key. Windows would otherwise save the unrelated real key whose handle
// stands in for the simulated key.
template <class... Rest>
LSTATUS WINAPI save(HKEY key, Rest... rest) {
  constexpr LSTATUS(WINAPI * kSelf)(HKEY, Rest...) = &save<Rest...>;
  return is_simulated(key) ? ERROR_NOT_SUPPORTED : call_original<kSelf>(key, rest...);
}
template <class Char, class... Flags>
inline constexpr LSTATUS(WINAPI* kSave)(HKEY, const Char*, void*, Flags...) = &save<const Char*, void*, Flags...>;

// Opens a root key of a simulated computer, for RegConnectRegistry. Returns null if `machine` is local or not
// simulated. Throws a Refusal.
HKEY connect_to_simulated(const std::wstring& machine, HKEY root);

template <class Char>
LSTATUS WINAPI connect(const Char* machine, HKEY root, HKEY* result) {
  HKEY key = nullptr;
  if (result)
    if (const DWORD code = error_of([&] { key = connect_to_simulated(decode(machine), root); }))
      return static_cast<LSTATUS>(code);
  if (!key) return call_original<&connect<Char>>(machine, root, result);
  *result = key;
  return ERROR_SUCCESS;
}

}  // namespace clus::preload::hive
