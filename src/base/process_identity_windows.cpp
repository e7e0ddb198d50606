#include <windows.h>

#include <cstdlib>

#include "base/process_identity.hpp"

namespace clus {

ProcessIdentity::ProcessIdentity() noexcept {
  const DWORD error = GetLastError();
  // Save the impersonation token, to restore it later. The token's ACL may admit only the process or only the client,
  // so try both identities. If both fail, the thread keeps impersonating.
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
  // Resume the impersonation, or abort: otherwise the client's request would run with the rights of the process.
  if (!SetThreadToken(nullptr, client_token_)) std::abort();
  CloseHandle(client_token_);
  SetLastError(error);
}

}  // namespace clus
