#include "preload/node/host_keys.hpp"

#include <algorithm>

#include "preload/files.hpp"
#include "preload/host_access.hpp"
#include "preload/node/key_paths.hpp"

namespace clus::preload::hive {
namespace {

// The real registry keys on which simulated data is overlaid, as comma-separated patterns below HKLM. The empty first
// pattern matches HKLM itself. Other keys need no query to clusapi.dll.
constexpr std::wstring_view kSharedKeys =
    LR"(,SYSTEM\CurrentControlSet\Control\ComputerName\*,SYSTEM\CurrentControlSet\Services,)"
    LR"(SYSTEM\CurrentControlSet\Services\Tcpip\Parameters,SOFTWARE\Microsoft\Windows NT\CurrentVersion)";

bool exchange_mark(bool is_marked) {
  static DWORD slot = TlsAlloc();
  const DWORD error = GetLastError();
  const bool was_marked = TlsGetValue(slot) != nullptr;
  TlsSetValue(slot, is_marked ? &slot : nullptr);
  SetLastError(error);
  return was_marked;
}

std::optional<HiveKey> facts_at(HANDLE handle) {
  const auto path = path_below_machine(handle);
  return path && matches_any(kSharedKeys, *path) ? fact_key(own_name(), *path) : std::nullopt;
}

// Merges the real key `handle` into the simulated `key`, whose own subkeys and values take precedence. Throws a Refusal
// if the real key cannot be read.
void add_contents_of_host(HKEY handle, HiveKey& key) {
  DWORD cb_largest = 0;
  if (RegQueryInfoKeyW(handle, {}, {}, {}, {}, {}, {}, {}, {}, &cb_largest, {}, {}) != ERROR_SUCCESS)
    throw Refusal{ERROR_ACCESS_DENIED};
  constexpr DWORD kLongestName = 16'384;
  std::vector<wchar_t> name(kLongestName);
  const HiveKey facts = key;
  for (DWORD i = 0; RegEnumKeyW(handle, i, name.data(), kLongestName) == ERROR_SUCCESS; ++i)
    if (std::ranges::none_of(facts.subkeys, [&](const HiveSubkey& each) { return same_path(each.name, name.data()); }))
      key.subkeys.push_back({name.data()});
  std::ranges::sort(key.subkeys,
                    [](const auto& a, const auto& b) { return _wcsicmp(a.name.c_str(), b.name.c_str()) < 0; });

  std::string data(cb_largest, '\0');
  for (DWORD i = 0;; ++i) {
    DWORD cch = kLongestName, cb = cb_largest, type = 0;
    if (RegEnumValueW(handle, i, name.data(), &cch, nullptr, &type, reinterpret_cast<BYTE*>(data.data()), &cb)) return;
    if (!value_in(facts, name.data())) key.values.push_back({name.data(), type, data.substr(0, cb)});
  }
}

HandleMap<const HiveKey>& listings() { return HandleMap<const HiveKey>::instance(); }

}  // namespace

ProgramsCall::ProgramsCall(bool is_of_program) : was_marked(exchange_mark(is_of_program)) {}

ProgramsCall::~ProgramsCall() { exchange_mark(was_marked); }

std::shared_ptr<const HiveKey> shared_key(HANDLE handle, ULONG index) {
  const ProgramsCall own_calls(false);
  if (!own_calls.was_marked) return nullptr;
  auto contents = index != 0 ? listings().find(handle) : nullptr;
  error_of([&] {
    auto key = contents ? std::nullopt : facts_at(handle);
    if (!key) return;
    add_contents_of_host(static_cast<HKEY>(handle), *key);
    contents = std::make_shared<const HiveKey>(*std::move(key));
    listings().add(handle, contents);
  });
  return contents;
}

std::optional<HiveValue> shared_value(HANDLE handle, std::wstring_view name) {
  const ProgramsCall own_calls(false);
  std::optional<HiveValue> value;
  error_of([&] {
    if (const auto key = own_calls.was_marked ? facts_at(handle) : std::nullopt) value = value_in(*key, name);
  });
  return value;
}

void forget_shared_key(HANDLE handle) { listings().remove(handle); }

}  // namespace clus::preload::hive
