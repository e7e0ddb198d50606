#pragma once
// Builds the KEY_..._INFORMATION structures for simulated registry keys. Source: Microsoft, "KEY_INFORMATION_CLASS" and
// "KEY_VALUE_INFORMATION_CLASS".
#include <windows.h>
#include <winternl.h>

#include "preload/node/computer.hpp"

namespace clus::preload::hive {

enum KeyForm : ULONG { kKeyBasic, kKeyNode, kKeyFull, kKeyName, kKeyCached };

struct Information {
  std::string fixed, rest;

  // Copies the KEY_..._INFORMATION structure to `buffer`. Returns STATUS_BUFFER_TOO_SMALL if not even its fixed part
  // fits, and STATUS_BUFFER_OVERFLOW if its variable part is truncated.
  NTSTATUS copy_to(void* buffer, ULONG cb, ULONG* cb_needed) const;
};

// These build the result of NtQueryKey or NtQueryValueKey for the information class `form`, or throw a Refusal for an
// unknown class. `path` begins at \REGISTRY.
Information describe_key(const std::wstring& path, const HiveKey& key, ULONG form);
Information describe_value(const HiveValue& value, ULONG form);

}  // namespace clus::preload::hive
