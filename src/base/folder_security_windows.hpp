#pragma once
// Reads and evaluates the owner and the ACL of a folder, and words the ACL entries of private files.
#include <windows.h>

#include <optional>
#include <string>
#include <vector>

namespace clus {

bool is_system_or_administrators(PSID sid) noexcept;

// Return the SDDL entry "(A;;FA;;;SID)", which gives full access to `sid` or to this process's user. Empty on failure.
std::wstring access_for(PSID sid);
std::wstring access_for_user();

class FolderSecurity {
 public:
  explicit FolderSecurity(const std::wstring& folder) noexcept;
  FolderSecurity(const FolderSecurity&) = delete;
  FolderSecurity& operator=(const FolderSecurity&) = delete;
  ~FolderSecurity() { LocalFree(descriptor_); }

  DWORD open_error() const { return open_error_; }
  // Returns the SID of the folder's owner, or null if there is none or it could not be read. On FAT, the owner is
  // Everyone.
  PSID owner() const { return owner_; }

  // Returns whether the ACL admits only the owner, SYSTEM and Administrators.
  bool is_owner_only() const;

  // Returns whether an administrator has deliberately shared the folder, so that its contents should inherit its ACL.
  // That requires all of:
  //   - SYSTEM or Administrators own the folder.
  //   - The grants to all other accounts are explicit, not inherited.
  //   - No grant is to a group of all users, such as Everyone.
  //   - Each admitted account has a grant that the contents inherit.
  bool is_managed() const;

 private:
  struct Grant {
    PSID sid;
    bool is_inherited;
    bool is_inheritable;
  };

  // Returns the ACL's allow entries. Returns nullopt if the owner or ACL is missing or unreadable, or if an entry is
  // neither a plain allow nor a plain deny.
  std::optional<std::vector<Grant>> grants() const;

  DWORD open_error_ = ERROR_SUCCESS;
  PSECURITY_DESCRIPTOR descriptor_ = nullptr;
  PSID owner_ = nullptr;
  PACL acl_ = nullptr;
};

}  // namespace clus
