// The forms that wait for every node. No header declares them and no page describes them, so they take what their plain forms
// take, where the caller takes arguments off the stack itself (x64). What those change is durable for all when they return.
#include "api/edge/call.hpp"
#include "api/edge/exported.hpp"
#include "clusapi.h"

#if !defined(__i386__)

using clus::api::Call;

CLUS_EXPORTED LONG WINAPI ClusterRegCreateKeyForceSync(HKEY hKey, LPCWSTR lpszSubKey, DWORD dwOptions, REGSAM samDesired,
                                                       LPSECURITY_ATTRIBUTES lpSecurityAttributes, PHKEY phkResult,
                                                       LPDWORD lpdwDisposition) {
  const Call call(__func__);
  return ClusterRegCreateKey(hKey, lpszSubKey, dwOptions, samDesired, lpSecurityAttributes, phkResult, lpdwDisposition);
}

CLUS_EXPORTED LONG WINAPI ClusterRegDeleteKeyForceSync(HKEY hKey, LPCWSTR lpszSubKey) {
  const Call call(__func__);
  return ClusterRegDeleteKey(hKey, lpszSubKey);
}

CLUS_EXPORTED DWORD WINAPI ClusterRegSetValueForceSync(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType, const BYTE* lpData,
                                                       DWORD cbData) {
  const Call call(__func__);
  return ClusterRegSetValue(hKey, lpszValueName, dwType, lpData, cbData);
}

CLUS_EXPORTED DWORD WINAPI ClusterRegDeleteValueForceSync(HKEY hKey, LPCWSTR lpszValueName) {
  const Call call(__func__);
  return ClusterRegDeleteValue(hKey, lpszValueName);
}

#endif
