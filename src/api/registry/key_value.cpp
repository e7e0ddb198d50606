// Values of keys of the cluster registry.
#include "api/edge/guard.hpp"
#include "api/registry/key_object.hpp"
#include "api/edge/text_io.hpp"
#include "model/registry/limits.hpp"

using namespace clus;
using namespace clus::api;
namespace registry = clus::model::registry;

namespace {

Status set_value(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType, const BYTE* lpData, DWORD cbData) {
  if (!lpData && cbData != 0) return Error::InvalidParameter;
  const auto name = read_value_name(lpszValueName);
  if (!name) return name.error();
  const auto key = key_of(hKey, KEY_SET_VALUE);
  if (!key) return key.error();
  if (const Status fits = registry::check_data(cbData); !fits) return fits;     // before it is copied
  std::string data(reinterpret_cast<const char*>(lpData), cbData);
  return registry::set_value((*key)->model(), (*key)->key(), *name, dwType, std::move(data));
}

Status delete_value(HKEY hKey, LPCWSTR lpszValueName) {
  const auto name = read_value_name(lpszValueName);
  if (!name) return name.error();
  const auto key = key_of(hKey, KEY_SET_VALUE);
  if (!key) return key.error();
  return registry::remove_value((*key)->model(), (*key)->key(), *name);
}

}  // namespace

DWORD WINAPI ClusterRegSetValue(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType, const BYTE* lpData, DWORD cbData) {
  return guard([&] { return set_value(hKey, lpszValueName, dwType, lpData, cbData); });
}

DWORD WINAPI ClusterRegSetValueEx(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType, const BYTE* lpData, DWORD cbData,
                                  LPCWSTR lpszReason) {
  log_reason("ClusterRegSetValueEx", hKey, lpszReason);
  return guard([&] { return set_value(hKey, lpszValueName, dwType, lpData, cbData); });
}

DWORD WINAPI ClusterRegDeleteValue(HKEY hKey, LPCWSTR lpszValueName) {
  return guard([&] { return delete_value(hKey, lpszValueName); });
}

DWORD WINAPI ClusterRegDeleteValueEx(HKEY hKey, LPCWSTR lpszValueName, LPCWSTR lpszReason) {
  log_reason("ClusterRegDeleteValueEx", hKey, lpszReason);
  return guard([&] { return delete_value(hKey, lpszValueName); });
}

LONG WINAPI ClusterRegQueryValue(HKEY hKey, LPCWSTR lpszValueName, LPDWORD lpdwValueType, LPBYTE lpData, LPDWORD lpcbData) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (lpData && !lpcbData) return Error::InvalidParameter;
    const auto name = read_value_name(lpszValueName);
    if (!name) return name.error();
    const auto key = key_of(hKey, KEY_QUERY_VALUE);
    if (!key) return key.error();
    const auto value = (*key)->reader.value((*key)->model(), *name);
    if (!value) return value.error();
    if (lpdwValueType) *lpdwValueType = static_cast<DWORD>((*value)->type);
    return copy_data((*value)->data, lpData, lpcbData);
  }));
}

// Both sizes are told also when only one of the buffers is too small, and then neither is written to.
DWORD WINAPI ClusterRegEnumValue(HKEY hKey, DWORD dwIndex, LPWSTR lpszValueName, LPDWORD lpcchValueName, LPDWORD lpdwType,
                                 LPBYTE lpData, LPDWORD lpcbData) {
  return guard([&]() -> Status {
    if (!lpcchValueName || (lpData && !lpcbData)) return Error::InvalidParameter;
    const auto key = key_of(hKey, KEY_QUERY_VALUE);
    if (!key) return key.error();
    const auto value = (*key)->reader.value_at((*key)->model(), dwIndex);
    if (!value) return value.error();
    if (lpdwType) *lpdwType = static_cast<DWORD>(value->type);
    if (lpData && *lpcbData < value->data.size()) {
      *lpcbData = static_cast<DWORD>(value->data.size());
      return copy_out(value->name, nullptr, lpcchValueName);
    }
    const DWORD room = lpcbData ? *lpcbData : 0;
    if (lpcbData) *lpcbData = static_cast<DWORD>(value->data.size());
    if (const Status copied = copy_out(value->name, lpszValueName, lpcchValueName); !copied) return copied;
    DWORD bytes = room;
    return copy_data(value->data, lpData, lpcbData ? &bytes : nullptr);
  });
}
