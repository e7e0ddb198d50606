// Which state folders an account may use, and whether what it creates there is open to the other accounts.
#include "access_fixture.hpp"
#include "import_hook.hpp"

#include <aclapi.h>
#include <sddl.h>

#include <map>

namespace clus::test {
namespace {

// In SDDL, NS is NetworkService and LS is LocalService. 0x1301bf is the permission Modify.
const std::string kAdministrators = "D:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)";
const std::string kTwoServices = kAdministrators + "(A;OICI;0x1301bf;;;NS)(A;OICI;0x1301bf;;;LS)";

class SharedFolder : public AccessTest {
 protected:
  SharedFolder() { std::filesystem::create_directory(state_); }

  void expect_refusal_with_remedy() const {
    const Cluster cluster = create("ALPHA", {"N1"});
    EXPECT_EQ(GetLastError(), DWORD{ERROR_ACCESS_DENIED});
    EXPECT_FALSE(cluster);
    EXPECT_NE(last_cause().find("grants (OI)(CI)M to *S-1-5-"), std::string::npos) << last_cause();
  }

  std::map<std::string, std::string> sddl_;  // by the name of the folder
  std::map<std::string, bool> has_own_acl_;  // by the name of what the library has created
  bool is_elevated_ = false;
  std::string denied_ = "nothing";

 private:
  void record(LPCWSTR path, const SECURITY_ATTRIBUTES* attributes) {
    has_own_acl_[file_name(path)] |= attributes != nullptr && attributes->lpSecurityDescriptor != nullptr;
  }

  DWORD security_of(HANDLE file, SECURITY_INFORMATION parts, PSID* owner, PACL* acl, PSECURITY_DESCRIPTOR* descriptor) {
    wchar_t path[1'024] = {};
    const DWORD length = GetFinalPathNameByHandleW(file, path, 1'024, 0);
    if (length != 0 && path[length - 1] == L'\\') path[length - 1] = 0;
    const auto found = sddl_.find(file_name(path));
    if (found == sddl_.end())
      return GetSecurityInfo(file, SE_FILE_OBJECT, parts, owner, nullptr, acl, nullptr, descriptor);
    EXPECT_TRUE(ConvertStringSecurityDescriptorToSecurityDescriptorA(found->second.c_str(), SDDL_REVISION_1, descriptor,
                                                                     nullptr));
    BOOL ignored = FALSE;
    if (owner != nullptr) GetSecurityDescriptorOwner(*descriptor, owner, &ignored);
    if (acl != nullptr) GetSecurityDescriptorDacl(*descriptor, &ignored, acl, &ignored);
    return ERROR_SUCCESS;
  }

  CLUS_HOOK(GetSecurityInfo,
            [this](HANDLE file, SE_OBJECT_TYPE, SECURITY_INFORMATION parts, PSID* owner, PSID*, PACL* acl, PACL*,
                   PSECURITY_DESCRIPTOR* descriptor) { return security_of(file, parts, owner, acl, descriptor); });
  CLUS_HOOK(CheckTokenMembership, [this](HANDLE, PSID, PBOOL is_member) {
    *is_member = is_elevated_;
    return TRUE;
  });
  CLUS_HOOK(CreateDirectoryW, [this](LPCWSTR path, SECURITY_ATTRIBUTES* attributes) {
    record(path, attributes);
    return CreateDirectoryW(path, attributes);
  });
  CLUS_HOOK(CreateFileW,
            [this](LPCWSTR path, DWORD access, DWORD share, SECURITY_ATTRIBUTES* attributes, auto... rest) {
              this->record(path, attributes);
              if (file_name(path) != denied_) return CreateFileW(path, access, share, attributes, rest...);
              SetLastError(ERROR_ACCESS_DENIED);
              return INVALID_HANDLE_VALUE;
            });
};

TEST_F(SharedFolder, everything_inherits_the_acl_that_an_administrator_has_set) {
  sddl_["state"] = sddl_[file_name(trace().parent_path().c_str())] = "O:BA" + kTwoServices;
  expect_working_library("ALPHA");
  for (const char* name : {"owners", "lock", "revision", "cluster.db-wal", "cluster.log", "trace.txt"})
    EXPECT_TRUE(has_own_acl_.contains(name)) << name;
  for (const auto& [name, has_own_acl] : has_own_acl_) EXPECT_FALSE(has_own_acl) << name;
}

TEST_F(SharedFolder, of_system_lets_a_later_grant_reach_its_contents) {
  sddl_["state"] = "O:SY" + kAdministrators;
  expect_working_library("ALPHA");
  EXPECT_FALSE(has_own_acl_.at("owners"));
  EXPECT_FALSE(has_own_acl_.at("cluster.log"));
}

TEST_F(SharedFolder, may_have_been_used_by_another_account_first) {
  sddl_ = {{"state", "O:BA" + kTwoServices}, {"owners", "O:NS" + kTwoServices}};
  expect_working_library("ALPHA");
  is_elevated_ = true;
  expect_working_library("BETA");
}

TEST_F(SharedFolder, cannot_be_declared_by_an_ordinary_owner) {
  sddl_["state"] = "O:NS" + kTwoServices;
  expect_refusal_with_remedy();
  is_elevated_ = true;
  expect_refusal_with_remedy();
}

TEST_F(SharedFolder, private_folder_of_another_account_admits_only_administrators) {
  sddl_["state"] = "O:NS" + kAdministrators + "(A;OICI;FA;;;NS)";
  expect_refusal_with_remedy();
  is_elevated_ = true;
  expect_working_library("ALPHA");
}

TEST_F(SharedFolder, account_without_a_grant_is_told_the_remedy) {
  for (const char* name : {"state", "owners"}) {
    denied_ = name;
    expect_refusal_with_remedy();
  }
}

TEST_F(SharedFolder, modify_permission_is_enough_to_wait_for_an_existing_event) {
  sddl_["revision"] = "D:(A;ID;0x1301bf;;;WD)";
  int opened = 0;
  CLUS_HOOK(CreateEventExW, [&](auto... arguments) {
    const HANDLE of_another_account = CreateEventExW(arguments...);
    const HANDLE event = CreateEventExW(arguments...);
    EXPECT_NE(event, nullptr);
    CloseHandle(of_another_account);
    ++opened;
    return event;
  });
  const Cluster cluster = create("ALPHA", {"N1"});
  const Closing<HCHANGE> port(CreateClusterNotifyPort(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster.get(),
                                                      CLUSTER_CHANGE_GROUP_ADDED, 0));
  EXPECT_TRUE(wait_until(
      [&] {
        DWORD_PTR key = 0;
        DWORD type = 0, cch = 0;
        GetClusterNotify(port.get(), &key, &type, nullptr, &cch, 100);
        return opened > 0;
      },
      60'000));
}

class UnmanagedFolder : public SharedFolder, public testing::WithParamInterface<std::string> {};
INSTANTIATE_TEST_SUITE_P(each, UnmanagedFolder,
                         testing::Values("", kTwoServices + "(A;OICI;FA;;;WD)", kTwoServices + "(A;OICI;FR;;;BU)",
                                         kTwoServices + "(A;OICI;FA;;;AU)", kAdministrators + "(A;;FA;;;NS)",
                                         kTwoServices + "(A;OICI;FA;;;SU)",
                                         kAdministrators + "(A;OICIID;FA;;;S-1-5-21-1-2-3-513)"));

TEST_P(UnmanagedFolder, keeps_private_acls_and_refuses_what_others_have_prepared) {
  sddl_["state"] = "O:BA" + GetParam();
  expect_working_library("BETA");
  EXPECT_TRUE(has_own_acl_.at("owners"));
  EXPECT_TRUE(has_own_acl_.at("cluster.log"));
  sddl_["owners"] = "O:NS" + kTwoServices;
  expect_refusal_with_remedy();
}

}  // namespace
}  // namespace clus::test
