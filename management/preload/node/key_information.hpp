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

  // Copies the structure to `buffer`. Returns STATUS_BUFFER_TOO_SMALL if not even `fixed` fits, and
  // STATUS_BUFFER_OVERFLOW if `rest` is truncated.
  NTSTATUS copy_to(void* buffer, ULONG cb, ULONG* cb_needed) const;
};

// Build the structure of the information class `form`, or throw a Refusal for an unknown class. `path` begins at
// \REGISTRY.
Information describe_key(const std::wstring& path, const HiveKey& key, ULONG form);
Information describe_value(const HiveValue& value, ULONG form);

}  // namespace clus::preload::hive
