#pragma once
// HKLM\Cluster, the keys of ClusSvc, and the registry of other simulated computers. Each hook has the contract of the function that table.cpp pairs it with.
//
// All registry functions end in a few calls from kernelbase.dll to ntdll.dll. A handle of a simulated key is really one
// of a volatile system key, without the right to read or write it. So the system itself refuses every change.
//
// The program owns that handle. A HandleMap holds the simulated key until the hook of NtClose sees it. Threads: any.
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

// The system opens the handle behind HKEY_CURRENT_USER past our hooks, with all rights. So in a session, these refuse.
NTSTATUS NTAPI set_value(HANDLE handle, UNICODE_STRING* name, ULONG title, ULONG type, void* data, ULONG cb);
NTSTATUS NTAPI delete_value(HANDLE handle, UNICODE_STRING* name);

bool is_simulated(HANDLE handle);

// Saving needs no access right, so it would save the system key.
template <class... Rest>
LSTATUS WINAPI save(HKEY key, Rest... rest) {
  constexpr LSTATUS(WINAPI * kSelf)(HKEY, Rest...) = &save<Rest...>;
  return is_simulated(key) ? ERROR_NOT_SUPPORTED : call_original<kSelf>(key, rest...);
}
template <class Char, class... Flags>
inline constexpr LSTATUS(WINAPI* kSave)(HKEY, const Char*, void*, Flags...) = &save<const Char*, void*, Flags...>;

// Returns null for a computer that is not simulated. Throws a Refusal.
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
