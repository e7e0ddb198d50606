#include <windows.h>

#include <cstdlib>

#include "base/process_identity.hpp"

namespace clus {

ProcessIdentity::ProcessIdentity() noexcept {
  const DWORD error = GetLastError();
  // The impersonation token's ACL may admit only the process or only the client, so try to open it as each. A token
  // that neither can open could not be restored, so the thread then keeps impersonating.
  HANDLE token = nullptr;
  if (OpenThreadToken(GetCurrentThread(), TOKEN_IMPERSONATE, /*OpenAsSelf=*/TRUE, &token) ||
      (GetLastError() != ERROR_NO_TOKEN && OpenThreadToken(GetCurrentThread(), TOKEN_IMPERSONATE, FALSE, &token))) {
    client_token_ = token;
    RevertToSelf();
  }
  SetLastError(error);
}

ProcessIdentity::~ProcessIdentity() {
  if (client_token_ == nullptr) return;
  const DWORD error = GetLastError();
  // Returning without the token would run the client's request with the rights of the service.
  if (!SetThreadToken(nullptr, client_token_)) std::abort();
  CloseHandle(client_token_);
  SetLastError(error);
}

}  // namespace clus
