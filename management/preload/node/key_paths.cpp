#include "preload/node/key_paths.hpp"

#include <algorithm>

#include "preload/files.hpp"
#include "preload/host_access.hpp"
#include "preload/node/hive.hpp"
#include "preload/node/key_information.hpp"

namespace clus::preload::hive {

bool take(std::wstring_view& path, std::wstring_view first) {
  if (path.size() < first.size() || (path.size() > first.size() && path[first.size()] != L'\\')) return false;
  if (!same_path(path.substr(0, first.size()), first)) return false;
  path.remove_prefix(std::min(path.find_first_not_of(L'\\', first.size()), path.size()));
  return true;
}

std::wstring join(std::wstring path, std::wstring_view below) {
  for (const wchar_t unit : L'\\' + std::wstring(below))
    if (unit != L'\\' || (!path.empty() && path.back() != L'\\')) path += unit;
  if (path.ends_with(L'\\')) path.pop_back();
  return path;
}

std::optional<std::wstring> full_path_of(HANDLE key, std::wstring_view below) {
  struct {
    ULONG cb;
    wchar_t text[256];  // fits the path of every real key that has simulated values or subkeys, and Pester's keys
  } name{};
  ULONG cb = 0;
  if (key && call_original<&query>(key, kKeyName, &name, ULONG{sizeof name}, &cb) != 0) return {};
  return join(key ? std::wstring(name.text, name.cb / sizeof(wchar_t)) : L"\\", below);
}

std::optional<std::wstring> path_below_machine(HANDLE key, std::wstring_view below) {
  const std::wstring full = full_path_of(key, below).value_or(L"");
  std::wstring_view path = full;
  if (!take(path, kMachine)) return {};
  if (take(path, L"SOFTWARE\\WOW6432Node")) return join(L"SOFTWARE", path);
  const std::wstring_view set = path.substr(0, std::size(L"SYSTEM\\ControlSet001") - 1);
  if (matches(L"SYSTEM\\ControlSet0*", set) && take(path, set)) return join(L"SYSTEM\\CurrentControlSet", path);
  return std::wstring(path);
}

std::optional<HiveKey> fact_key(const std::wstring& computer, const std::wstring& path) {
  const Computers computers;
  auto all = computers.fact_keys(computer);
  if (path.empty() && computers.status(computer).is_running) all[std::wstring(kCluster)];
  std::optional<HiveKey> key;
  for (auto& [each, values] : all) {
    std::wstring_view rest = each;
    if (!path.empty() && !take(rest, path)) continue;
    if (!key) key.emplace();
    const std::wstring subkey(rest.substr(0, rest.find(L'\\')));
    if (subkey.empty())
      key->values = std::move(values);
    else if (std::ranges::count(key->subkeys, subkey, &HiveSubkey::name) == 0)
      key->subkeys.push_back({subkey});
  }
  return key;
}

std::optional<HiveValue> value_in(const HiveKey& key, std::wstring_view name) {
  for (const HiveValue& each : key.values)
    if (same_path(each.name, name)) return each;
  return {};
}

}  // namespace clus::preload::hive
