#include "base/folder_security_windows.hpp"

#include <aclapi.h>
#include <sddl.h>

#include <algorithm>
#include <memory>

namespace clus {
namespace {

// Returns whether the SID is a broad group, such as Everyone or Users. Default ACLs, such as those of ProgramData and
// of a drive's root, admit these groups without an administrator's decision.
bool is_group_of_all_users(PSID sid) {
  constexpr WELL_KNOWN_SID_TYPE kGroups[] = {WinWorldSid,       WinAuthenticatedUserSid, WinBuiltinUsersSid,
                                             WinInteractiveSid, WinBuiltinGuestsSid,     WinAnonymousSid,
                                             WinNetworkSid,     WinServiceSid,           WinBatchSid};
  return std::ranges::any_of(kGroups, [&](WELL_KNOWN_SID_TYPE group) { return IsWellKnownSid(sid, group) != 0; });
}

}  // namespace

std::wstring access_for(PSID sid) {
  LPWSTR text = nullptr;
  if (!ConvertSidToStringSidW(sid, &text)) return {};
  const std::unique_ptr<void, decltype(&LocalFree)> freed(text, LocalFree);
  return std::wstring(L"(A;;FA;;;") + text + L")";
}

std::wstring access_for_user() {
  HANDLE opened = nullptr;
  if (!OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &opened)) return {};
  const std::unique_ptr<void, decltype(&CloseHandle)> token(opened, CloseHandle);
  alignas(TOKEN_USER) unsigned char user[sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE];
  DWORD cb = 0;
  if (!GetTokenInformation(token.get(), TokenUser, user, sizeof user, &cb)) return {};
  return access_for(reinterpret_cast<const TOKEN_USER*>(user)->User.Sid);
}

bool is_system_or_administrators(PSID sid) noexcept {
  return IsWellKnownSid(sid, WinLocalSystemSid) || IsWellKnownSid(sid, WinBuiltinAdministratorsSid);
}

FolderSecurity::FolderSecurity(const std::wstring& folder) noexcept {
  const HANDLE opened =
      CreateFileW(folder.c_str(), READ_CONTROL, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                  OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr);
  if (opened == INVALID_HANDLE_VALUE) {
    open_error_ = GetLastError();
    return;
  }
  if (GetSecurityInfo(opened, SE_FILE_OBJECT, OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION, &owner_, nullptr,
                      &acl_, nullptr, &descriptor_) != ERROR_SUCCESS)
    owner_ = nullptr;
  CloseHandle(opened);
}

bool FolderSecurity::is_owner_only() const {
  const auto all = grants();
  return all && std::ranges::all_of(*all, [&](const Grant& grant) {
           return EqualSid(grant.sid, owner_) || is_system_or_administrators(grant.sid);
         });
}

bool FolderSecurity::is_managed() const {
  const auto all = grants();
  if (!all || !is_system_or_administrators(owner_)) return false;
  const auto reaches_contents = [&](PSID sid) {
    return std::ranges::any_of(*all, [&](const Grant& each) { return each.is_inheritable && EqualSid(each.sid, sid); });
  };
  return std::ranges::all_of(*all, [&](const Grant& grant) {
    if (grant.is_inherited && !is_system_or_administrators(grant.sid)) return false;
    return !is_group_of_all_users(grant.sid) && reaches_contents(grant.sid);
  });
}

std::optional<std::vector<FolderSecurity::Grant>> FolderSecurity::grants() const {
  constexpr int kInherit = OBJECT_INHERIT_ACE | CONTAINER_INHERIT_ACE;
  if (owner_ == nullptr || acl_ == nullptr) return std::nullopt;
  std::vector<Grant> found;
  for (DWORD i = 0; i < acl_->AceCount; ++i) {
    void* entry = nullptr;
    if (!GetAce(acl_, i, &entry)) return std::nullopt;
    const ACE_HEADER& header = *static_cast<const ACE_HEADER*>(entry);
    if (header.AceType == ACCESS_DENIED_ACE_TYPE) continue;
    if (header.AceType != ACCESS_ALLOWED_ACE_TYPE) return std::nullopt;
    found.push_back({&static_cast<ACCESS_ALLOWED_ACE*>(entry)->SidStart, (header.AceFlags & INHERITED_ACE) != 0,
                     (header.AceFlags & (kInherit | NO_PROPAGATE_INHERIT_ACE)) == kInherit});
  }
  return found;
}

}  // namespace clus
