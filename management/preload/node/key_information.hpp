#pragma once
// The KEY_..._INFORMATION structures. Source: Microsoft, "KEY_INFORMATION_CLASS" and "KEY_VALUE_INFORMATION_CLASS".
#include <windows.h>
#include <winternl.h>

#include "preload/node/computer.hpp"

namespace clus::preload::hive {

enum KeyForm : ULONG { kKeyBasic, kKeyNode, kKeyFull, kKeyName, kKeyCached };

struct Information {
  std::string fixed, rest;

  // Copies as much as fits, and returns the status that says how much that was.
  NTSTATUS copy_to(void* buffer, ULONG cb, ULONG* cb_needed) const;
};

// These throw a Refusal for an unknown form. `path` begins at \REGISTRY.
Information describe_key(const std::wstring& path, const HiveKey& key, ULONG form);
Information describe_value(const HiveValue& value, ULONG form);

}  // namespace clus::preload::hive
