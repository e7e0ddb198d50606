// The exported functions that get and set single cluster registry values.
#include "resutils/os/host.hpp"
#include "resutils/registry.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

template <class Number>
DWORD get_number(HKEY key, LPCWSTR name, DWORD type, Number* out, Number fallback) {
  return guard([&]() -> Status {
    if (!out) return Error::InvalidParameter;
    const auto value = read_value(key, name);
    if (!value && value.error() != Error::FileNotFound) return value.error();
    if (value && (value->type != type || value->data.size() != sizeof(Number))) return Error::InvalidParameter;
    *out = value ? static_cast<Number>(property_list::number_in(value->data)) : fallback;
    return {};
  });
}

LPWSTR get_text(HKEY key, LPCWSTR name, bool expand) {
  return guard_value<LPWSTR>(nullptr, [&]() -> Result<LPWSTR> {
    const auto value = read_value(key, name);
    if (!value) return value.error();
    if (value->type != REG_SZ && value->type != REG_EXPAND_SZ && value->type != REG_MULTI_SZ)
      return Error::InvalidParameter;
    if (!expand) return static_cast<LPWSTR>(local_copy(value->data + '\0').release());
    const auto expanded = os::expand_variables(text_of(value->data));
    if (!expanded) return expanded.error();
    return text_copy(*expanded);
  });
}

template <class Number>
DWORD set_number(HKEY key, LPCWSTR name, DWORD type, Number number, Number* out) {
  return guard([&] {
    const Status written = write_value(key, name, type, bytes_at(&number, sizeof number));
    if (written && out) *out = number;
    return written;
  });
}

// Writes a registry value, and replaces the caller's copy in *out. Copies before freeing, because `data` may point to
// the old copy.
template <class T>
DWORD set_data(HKEY key, LPCWSTR name, DWORD type, const void* data, std::size_t cb, T** out, DWORD* cb_out) {
  return guard([&]() -> Status {
    if (!data && cb != 0) return Error::InvalidParameter;
    Local copy = out ? local_copy(bytes_at(data, cb)) : nullptr;
    if (const Status written = write_value(key, name, type, bytes_at(data, cb)); !written) return written;
    if (out) LocalFree(std::exchange(*out, static_cast<T*>(copy.release())));
    if (cb_out) *cb_out = static_cast<DWORD>(cb);
    return {};
  });
}

DWORD set_text(HKEY key, LPCWSTR name, DWORD type, LPCWSTR text, LPWSTR* out) {
  if (!text) return ERROR_INVALID_PARAMETER;
  return set_data(key, name, type, text, (TextView(text).size() + 1) * sizeof(WCHAR), out, nullptr);
}

}  // namespace

DWORD WINAPI ResUtilGetDwordValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPDWORD pdwOutValue,
                                  DWORD dwDefaultValue) {
  return get_number(hkeyClusterKey, pszValueName, REG_DWORD, pdwOutValue, dwDefaultValue);
}

DWORD WINAPI ResUtilGetQwordValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, PULONGLONG pqwOutValue,
                                  ULONGLONG qwDefaultValue) {
  return get_number(hkeyClusterKey, pszValueName, REG_QWORD, pqwOutValue, qwDefaultValue);
}

LPWSTR WINAPI ResUtilGetSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName) {
  return get_text(hkeyClusterKey, pszValueName, false);
}

LPWSTR WINAPI ResUtilGetExpandSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, BOOL bExpand) {
  return get_text(hkeyClusterKey, pszValueName, bExpand != FALSE);
}

DWORD WINAPI ResUtilGetBinaryValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPBYTE* ppbOutValue,
                                   LPDWORD pcbOutValueSize) {
  return guard([&] {
    const auto value = read_value(hkeyClusterKey, pszValueName);
    give_copy(value ? std::string_view(value->data) : std::string_view(), ppbOutValue, pcbOutValueSize);
    return value.error();
  });
}

DWORD WINAPI ResUtilSetDwordValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, DWORD dwNewValue, LPDWORD pdwOutValue) {
  return set_number(hkeyClusterKey, pszValueName, REG_DWORD, dwNewValue, pdwOutValue);
}

DWORD WINAPI ResUtilSetQwordValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, ULONGLONG qwNewValue,
                                  PULONGLONG pqwOutValue) {
  return set_number(hkeyClusterKey, pszValueName, REG_QWORD, qwNewValue, pqwOutValue);
}

DWORD WINAPI ResUtilSetSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPCWSTR pszNewValue, LPWSTR* ppszOutString) {
  return set_text(hkeyClusterKey, pszValueName, REG_SZ, pszNewValue, ppszOutString);
}

DWORD WINAPI ResUtilSetExpandSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPCWSTR pszNewValue,
                                     LPWSTR* ppszOutString) {
  return set_text(hkeyClusterKey, pszValueName, REG_EXPAND_SZ, pszNewValue, ppszOutString);
}

DWORD WINAPI ResUtilSetMultiSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPCWSTR pszNewValue,
                                    DWORD cbNewValueSize, LPWSTR* ppszOutValue, LPDWORD pcbOutValueSize) {
  return set_data(hkeyClusterKey, pszValueName, REG_MULTI_SZ, pszNewValue, cbNewValueSize, ppszOutValue,
                  pcbOutValueSize);
}

DWORD WINAPI ResUtilSetBinaryValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPBYTE pbNewValue, DWORD cbNewValueSize,
                                   LPBYTE* ppbOutValue, LPDWORD pcbOutValueSize) {
  return set_data(hkeyClusterKey, pszValueName, REG_BINARY, pbNewValue, cbNewValueSize, ppbOutValue, pcbOutValueSize);
}

DWORD WINAPI ResUtilSetValueEx(HKEY hkeyClusterKey, LPCWSTR valueName, DWORD valueType, LPBYTE valueData,
                               DWORD valueSize, DWORD) {
  return ClusterRegSetValue(hkeyClusterKey, valueName, valueType, valueData, valueSize);
}

DWORD ResUtilsDeleteKeyTree(HKEY key, LPCWSTR keyName, BOOL treatNoKeyAsError) {
  return guard([&]() -> Status {
    if (!keyName || !*keyName) return Error::InvalidParameter;
    const Error missing = open_key(key, keyName, KEY_READ).error();
    if (missing != Error::None) return missing == Error::FileNotFound && !treatNoKeyAsError ? Error::None : missing;
    Batch batch(key);
    batch.add(CLUSREG_DELETE_KEY, keyName);
    return batch.commit();
  });
}
