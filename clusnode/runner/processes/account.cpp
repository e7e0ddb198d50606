#include "runner/processes/account.hpp"

#include <grp.h>
#include <pwd.h>

#include "base/text.hpp"
#include "runner/processes/failures.hpp"

namespace clus::runner::processes {

Account find_account(const std::string& name) {
  passwd entry{};
  passwd* found = nullptr;
  std::vector<char> buffer(1U << 16U);
  ::getpwnam_r(name.c_str(), &entry, buffer.data(), buffer.size(), &found);
  if (!found)
    throw Failure(Error::NoneMapped, "This machine has no user \"" + printable(name) + "\". Add it with useradd.");

  Account account{entry.pw_name, entry.pw_dir, entry.pw_shell, entry.pw_uid, entry.pw_gid};
  int count = 16;
  do {
    account.groups.resize(static_cast<std::size_t>(count));
  } while (::getgrouplist(entry.pw_name, entry.pw_gid, account.groups.data(), &count) < 0);
  account.groups.resize(static_cast<std::size_t>(count));
  return account;
}

std::vector<std::string> environment_of(const Account& account) {
  return {"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
          "LANG=C.UTF-8",
          "HOME=" + account.home,
          "USER=" + account.name,
          "LOGNAME=" + account.name,
          "SHELL=" + account.shell};
}

}  // namespace clus::runner::processes
