// The exported functions that find a property in a property list, or step through the list.
#include <cstdint>

#include "resutils/find.hpp"
#include "resutils/os/host.hpp"
#include "resutils/table.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

template <class Take>
DWORD find_property(const void* list, DWORD cb, LPCWSTR name, std::initializer_list<DWORD> formats, const Take& take) {
  return guard([&]() -> Status {
    if (!name) return Error::InvalidParameter;
    if (!list) return Error::InvalidData;
    const auto value = find_value(bytes_at(list, cb), name, formats);
    return value ? take(*value) : Status(value.error());
  });
}

template <class Number>
DWORD find_number(const void* list, DWORD cb, LPCWSTR name, DWORD format, Number* out) {
  if (!out) return ERROR_INVALID_PARAMETER;
  return find_property(list, cb, name, {format}, [&](const property_list::ListedValue& value) {
    std::memcpy(out, value.data.data(), sizeof *out);
    return Status();
  });
}

// Gives the caller a LocalAlloc copy of a value's data. Strings are always terminated, and an empty multi-string is
// never a null pointer.
template <class T>
void give_value(const property_list::ListedValue& value, T** out, DWORD* cb) {
  const bool is_empty_list = value.format() == CLUSPROP_FORMAT_MULTI_SZ && value.data.empty();
  give_copy(property_list::is_text(value.format()) || is_empty_list ? bytes_of(text_of(value.data)) : value.data, out,
            cb);
}

template <class T>
DWORD find_copy(const void* list, DWORD cb, LPCWSTR name, std::initializer_list<DWORD> formats, T** out,
                DWORD* cb_out = nullptr) {
  return find_property(list, cb, name, formats, [&](const property_list::ListedValue& value) {
    give_value(value, out, cb_out);
    return Status();
  });
}

// Implements the ResUtilGet...Property functions: validates the value at `at` in a property list, and passes it to
// `take`. On success, advances *list and reduces *cb to skip the property.
template <class Take>
DWORD step(const void* at, DWORD format, LPBYTE* list, DWORD* cb, const Take& take) {
  return guard([&]() -> Status {
    if (!at || !list || !*list || !cb) return Error::InvalidParameter;
    const auto offset = reinterpret_cast<std::uintptr_t>(at) - reinterpret_cast<std::uintptr_t>(*list);
    if (offset >= *cb) return Error::InvalidParameter;
    std::string_view rest = bytes_at(at, *cb - offset);
    const auto value = property_list::take_value(rest);
    if (!value || !property_list::take_value_list(rest) || !property_list::is_well_formed(*value))
      return Error::InvalidParameter;
    const bool is_of_format =
        value->format() == format || (property_list::is_text(format) && property_list::is_text(value->format()));
    if (!is_of_format || value->syntax == CLUSPROP_SYNTAX_NAME || !take(*value)) return Error::InvalidParameter;
    *list += *cb - rest.size();
    *cb = static_cast<DWORD>(rest.size());
    return {};
  });
}

template <class T>
DWORD step_over_copy(const void* at, DWORD format, LPBYTE* list, DWORD* cb, T** out, DWORD* cb_out) {
  return step(at, format, list, cb, [&](const property_list::ListedValue& value) {
    give_value(value, out, cb_out);
    return true;
  });
}

template <class Number>
DWORD step_over_number(const void* at, DWORD format, LPBYTE* list, DWORD* cb, void* out, Number least, Number most) {
  return step(at, format, list, cb, [&](const property_list::ListedValue& value) {
    const auto number = static_cast<Number>(property_list::number_in(value.data));
    if (!out || value.data.empty() || !is_in_range(number, least, most)) return false;
    std::memcpy(out, &number, sizeof number);
    return true;
  });
}

ULONGLONG ticks_of(FILETIME time) { return ULONGLONG{time.dwHighDateTime} << 32U | time.dwLowDateTime; }

}  // namespace

DWORD WINAPI ResUtilFindSzProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                   LPWSTR* pszPropertyValue) {
  return find_copy(pPropertyList, cbPropertyListSize, pszPropertyName, {CLUSPROP_FORMAT_SZ, CLUSPROP_FORMAT_EXPAND_SZ},
                   pszPropertyValue);
}

DWORD WINAPI ResUtilFindExpandSzProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                         LPWSTR* pszPropertyValue) {
  return find_copy(pPropertyList, cbPropertyListSize, pszPropertyName, {CLUSPROP_FORMAT_EXPAND_SZ, CLUSPROP_FORMAT_SZ},
                   pszPropertyValue);
}

DWORD WINAPI ResUtilFindExpandedSzProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                           LPWSTR* pszPropertyValue) {
  const auto take = [&](const property_list::ListedValue& value) -> Status {
    const Text text = text_of(value.data);
    const auto expanded = value.format() == CLUSPROP_FORMAT_EXPAND_SZ ? os::expand_variables(text) : Result<Text>(text);
    if (expanded) give_copy(bytes_of(*expanded), pszPropertyValue);
    return expanded.error();
  };
  return find_property(pPropertyList, cbPropertyListSize, pszPropertyName,
                       {CLUSPROP_FORMAT_EXPANDED_SZ, CLUSPROP_FORMAT_EXPAND_SZ, CLUSPROP_FORMAT_SZ}, take);
}

DWORD WINAPI ResUtilFindMultiSzProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                        LPWSTR* pszPropertyValue, LPDWORD pcbPropertyValueSize) {
  return find_copy(pPropertyList, cbPropertyListSize, pszPropertyName, {CLUSPROP_FORMAT_MULTI_SZ}, pszPropertyValue,
                   pcbPropertyValueSize);
}

DWORD WINAPI ResUtilFindBinaryProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                       LPBYTE* pbPropertyValue, LPDWORD pcbPropertyValueSize) {
  return find_copy(pPropertyList, cbPropertyListSize, pszPropertyName,
                   {CLUSPROP_FORMAT_BINARY, CLUSPROP_FORMAT_SECURITY_DESCRIPTOR}, pbPropertyValue,
                   pcbPropertyValueSize);
}

DWORD WINAPI ResUtilFindDwordProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                      LPDWORD pdwPropertyValue) {
  return find_number(pPropertyList, cbPropertyListSize, pszPropertyName, CLUSPROP_FORMAT_DWORD, pdwPropertyValue);
}

DWORD WINAPI ResUtilFindLongProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                     LPLONG plPropertyValue) {
  return find_number(pPropertyList, cbPropertyListSize, pszPropertyName, CLUSPROP_FORMAT_LONG, plPropertyValue);
}

DWORD WINAPI ResUtilFindULargeIntegerProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                              ULONGLONG* plPropertyValue) {
  return find_number(pPropertyList, cbPropertyListSize, pszPropertyName, CLUSPROP_FORMAT_ULARGE_INTEGER,
                     plPropertyValue);
}

DWORD WINAPI ResUtilFindFileTimeProperty(PVOID pPropertyList, DWORD cbPropertyListSize, LPCWSTR pszPropertyName,
                                         LPFILETIME pftPropertyValue) {
  return find_number(pPropertyList, cbPropertyListSize, pszPropertyName, CLUSPROP_FORMAT_FILETIME, pftPropertyValue);
}

DWORD WINAPI ResUtilGetSzProperty(LPWSTR* ppszOutValue, PCLUSPROP_SZ pValueStruct, LPCWSTR, LPBYTE* ppPropertyList,
                                  LPDWORD pcbPropertyListSize) {
  return step_over_copy(pValueStruct, CLUSPROP_FORMAT_SZ, ppPropertyList, pcbPropertyListSize, ppszOutValue, nullptr);
}

DWORD WINAPI ResUtilGetMultiSzProperty(LPWSTR* ppszOutValue, LPDWORD pcbOutValueSize, PCLUSPROP_SZ pValueStruct,
                                       LPCWSTR, DWORD, LPBYTE* ppPropertyList, LPDWORD pcbPropertyListSize) {
  return step_over_copy(pValueStruct, CLUSPROP_FORMAT_MULTI_SZ, ppPropertyList, pcbPropertyListSize, ppszOutValue,
                        pcbOutValueSize);
}

DWORD WINAPI ResUtilGetBinaryProperty(LPBYTE* ppbOutValue, LPDWORD pcbOutValueSize, PCLUSPROP_BINARY pValueStruct,
                                      LPBYTE, DWORD, LPBYTE* ppPropertyList, LPDWORD pcbPropertyListSize) {
  return step_over_copy(pValueStruct, CLUSPROP_FORMAT_BINARY, ppPropertyList, pcbPropertyListSize, ppbOutValue,
                        pcbOutValueSize);
}

DWORD WINAPI ResUtilGetDwordProperty(LPDWORD pdwOutValue, PCLUSPROP_DWORD pValueStruct, DWORD, DWORD dwMinimum,
                                     DWORD dwMaximum, LPBYTE* ppPropertyList, LPDWORD pcbPropertyListSize) {
  return step_over_number(pValueStruct, CLUSPROP_FORMAT_DWORD, ppPropertyList, pcbPropertyListSize, pdwOutValue,
                          dwMinimum, dwMaximum);
}

DWORD WINAPI ResUtilGetLongProperty(LPLONG plOutValue, PCLUSPROP_LONG pValueStruct, LONG, LONG lMinimum, LONG lMaximum,
                                    LPBYTE* ppPropertyList, LPDWORD pcbPropertyListSize) {
  return step_over_number(pValueStruct, CLUSPROP_FORMAT_LONG, ppPropertyList, pcbPropertyListSize, plOutValue, lMinimum,
                          lMaximum);
}

DWORD WINAPI ResUtilGetFileTimeProperty(LPFILETIME pftOutValue, PCLUSPROP_FILETIME pValueStruct, FILETIME,
                                        FILETIME ftMinimum, FILETIME ftMaximum, LPBYTE* ppPropertyList,
                                        LPDWORD pcbPropertyListSize) {
  return step_over_number(pValueStruct, CLUSPROP_FORMAT_FILETIME, ppPropertyList, pcbPropertyListSize, pftOutValue,
                          ticks_of(ftMinimum), ticks_of(ftMaximum));
}
