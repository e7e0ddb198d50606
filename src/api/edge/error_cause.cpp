// Exports ClusapiGetErrorCause, which describes why the thread's last failing API call failed.
#include "api/edge/guard.hpp"
#include "api/edge/text_io.hpp"

using namespace clus;
using namespace clus::api;

// Returns the text that explains the thread's last failure. Avoids guard(), which would replace that text if this call
// fails.
DWORD WINAPI ClusapiGetErrorCause(LPWSTR lpszCause, LPDWORD lpcchCause) {
  if (!lpcchCause) return ERROR_INVALID_PARAMETER;
  const KeptLastError kept;
  const std::string_view text = cause::of_last_failure();
  if (text.empty()) return ERROR_NOT_FOUND;
  return to_win32(caught([&]() -> Status { return copy_out(text, lpszCause, lpcchCause); }).error());
}
