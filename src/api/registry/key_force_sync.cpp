// The forms that wait for every node. No header declares them and no page describes them, so they take what their plain forms
// take. What those change is durable for all when they return.
#include "api/edge/call.hpp"
#include "api/edge/exported.hpp"
#include "api/not_implemented/refuse.hpp"
#include "api/trace/entry.hpp"
#include "clusapi.h"

using clus::api::Call;

extern "C" decltype(ClusterRegCreateKey) CLUS_ENTRY_OF(ClusterRegCreateKey);
extern "C" decltype(ClusterRegDeleteKey) CLUS_ENTRY_OF(ClusterRegDeleteKey);
extern "C" decltype(ClusterRegSetValue) CLUS_ENTRY_OF(ClusterRegSetValue);
extern "C" decltype(ClusterRegDeleteValue) CLUS_ENTRY_OF(ClusterRegDeleteValue);

#if defined(_WIN32) && !defined(_WIN64)  // its four arguments there cannot be the seven of the plain form
UNKNOWN(ClusterRegCreateKeyForceSync, ERROR_CALL_NOT_IMPLEMENTED)
#else
CLUS_EXPORTED LONG WINAPI ClusterRegCreateKeyForceSync(HKEY hKey, LPCWSTR lpszSubKey, DWORD dwOptions, REGSAM samDesired,
                                                       LPSECURITY_ATTRIBUTES lpSecurityAttributes, PHKEY phkResult,
                                                       LPDWORD lpdwDisposition) {
  const Call call(__func__);
  return CLUS_ENTRY_OF(ClusterRegCreateKey)(hKey, lpszSubKey, dwOptions, samDesired, lpSecurityAttributes,
                                            phkResult, lpdwDisposition);
}
#endif

CLUS_EXPORTED LONG WINAPI ClusterRegDeleteKeyForceSync(HKEY hKey, LPCWSTR lpszSubKey) {
  const Call call(__func__);
  return CLUS_ENTRY_OF(ClusterRegDeleteKey)(hKey, lpszSubKey);
}

CLUS_EXPORTED DWORD WINAPI ClusterRegSetValueForceSync(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType, const BYTE* lpData,
                                                       DWORD cbData) {
  const Call call(__func__);
  return CLUS_ENTRY_OF(ClusterRegSetValue)(hKey, lpszValueName, dwType, lpData, cbData);
}

CLUS_EXPORTED DWORD WINAPI ClusterRegDeleteValueForceSync(HKEY hKey, LPCWSTR lpszValueName) {
  const Call call(__func__);
  return CLUS_ENTRY_OF(ClusterRegDeleteValue)(hKey, lpszValueName);
}
