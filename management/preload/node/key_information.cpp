#include "preload/node/key_information.hpp"

#include <algorithm>

#include "base/file_time.hpp"

namespace clus::preload::hive {
namespace {

enum ValueForm : ULONG { kValueBasic, kValueFull, kValuePartial, kValueFullAligned, kValuePartialAligned };
constexpr std::size_t kTitle = 0, kNoClassOffset = 0xFFFF'FFFF, kNoClassLength = 0;

std::string bytes_of(const std::wstring& text) {
  return {reinterpret_cast<const char*>(text.data()), text.size() * sizeof(wchar_t)};
}

std::string ulongs(std::initializer_list<std::uint64_t> numbers) {
  std::string bytes;
  for (const std::uint64_t& each : numbers) bytes.append(reinterpret_cast<const char*>(&each), sizeof(ULONG));
  return bytes;
}

std::string file_time(std::int64_t ms) {
  const std::uint64_t ticks = clus::file_time(ms);
  return ulongs({ticks, ticks >> 32});
}

}  // namespace

NTSTATUS Information::copy_to(void* buffer, ULONG cb, ULONG* cb_needed) const {
  constexpr auto kTooSmall = static_cast<NTSTATUS>(0xC000'0023), kOverflow = static_cast<NTSTATUS>(0x8000'0005);
  *cb_needed = static_cast<ULONG>(fixed.size() + rest.size());
  if (cb < fixed.size()) return kTooSmall;
  (fixed + rest).copy(static_cast<char*>(buffer), cb);
  return cb < *cb_needed ? kOverflow : 0;
}

Information describe_key(const std::wstring& path, const HiveKey& key, ULONG form) {
  const std::string name = bytes_of(form == kKeyName ? path : path.substr(path.rfind(L'\\') + 1));
  if (form == kKeyName) return {ulongs({name.size()}), name};
  const std::string head = file_time(key.written_ms) + ulongs({kTitle});
  if (form == kKeyBasic) return {head + ulongs({name.size()}), name};
  if (form == kKeyNode) return {head + ulongs({kNoClassOffset, kNoClassLength, name.size()}), name};
  std::size_t cb_subkey = 0, cb_name = 0, cb_data = 0;
  for (const HiveSubkey& each : key.subkeys) cb_subkey = std::max(cb_subkey, each.name.size() * sizeof(wchar_t));
  for (const HiveValue& each : key.values) {
    cb_name = std::max(cb_name, each.name.size() * sizeof(wchar_t));
    cb_data = std::max(cb_data, each.data.size());
  }
  const std::string subkeys = ulongs({key.subkeys.size(), cb_subkey});
  const std::string values = ulongs({key.values.size(), cb_name, cb_data});
  if (form == kKeyCached) return {head + subkeys + values + ulongs({name.size(), 0}), {}};
  if (form != kKeyFull) throw Refusal{ERROR_INVALID_PARAMETER};
  return {head + ulongs({kNoClassOffset, kNoClassLength}) + subkeys + ulongs({kNoClassLength}) + values, {}};
}

Information describe_value(const HiveValue& value, ULONG form) {
  const std::string name = bytes_of(value.name);
  if (form == kValueBasic) return {ulongs({kTitle, value.type, name.size()}), name};
  if (form == kValuePartial) return {ulongs({kTitle, value.type, value.data.size()}), value.data};
  if (form == kValuePartialAligned) return {ulongs({value.type, value.data.size()}), value.data};
  if (form != kValueFull && form != kValueFullAligned) throw Refusal{ERROR_INVALID_PARAMETER};
  const std::size_t end_of_name = 5 * sizeof(ULONG) + name.size();
  const std::string padding(form == kValueFullAligned ? (8 - end_of_name % 8) % 8 : 0, '\0');
  return {ulongs({kTitle, value.type, end_of_name + padding.size(), value.data.size(), name.size()}),
          name + padding + value.data};
}

}  // namespace clus::preload::hive
