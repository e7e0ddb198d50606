// The forms that wait for every node. No header declares them and no page describes them, so they take what their plain forms
// take. What those change is durable for all when they return.
#include "api/edge/call.hpp"
#include "api/edge/exported.hpp"
#include "api/edge/guard.hpp"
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
// Returns whether an argument is a pointer rather than a combination of these flags.
static bool is_pointer([[maybe_unused]] DWORD_PTR argument, [[maybe_unused]] DWORD_PTR flags) {
#if defined(_WIN32)
  const clus::api::KeptLastError kept;
  MEMORY_BASIC_INFORMATION region{};
  return (argument & ~flags) != 0 && VirtualQuery(reinterpret_cast<void*>(argument), &region, sizeof region) &&
         region.State == MEM_COMMIT;
#else
  return false;
#endif
}

// Microsoft's function has four parameters. Its callers pass an output pointer as the third or fourth, and are refused
// before the other three are used.
CLUS_EXPORTED LONG WINAPI ClusterRegCreateKeyForceSync(HKEY hKey, LPCWSTR lpszSubKey, DWORD_PTR dwOptions,
                                                       DWORD_PTR samDesired, LPSECURITY_ATTRIBUTES lpSecurityAttributes,
                                                       PHKEY phkResult, LPDWORD lpdwDisposition) {
  constexpr DWORD kAllOptions = 0x1F, kAllAccessRights = 0xF31F033F;
  if (is_pointer(dwOptions, kAllOptions) || is_pointer(samDesired, kAllAccessRights)) {
    CLUS_FAIL(LONG, ERROR_CALL_NOT_IMPLEMENTED);
  }
  const Call call(__func__);
  return CLUS_ENTRY_OF(ClusterRegCreateKey)(hKey, lpszSubKey, static_cast<DWORD>(dwOptions), static_cast<REGSAM>(samDesired),
                                            lpSecurityAttributes, phkResult, lpdwDisposition);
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
