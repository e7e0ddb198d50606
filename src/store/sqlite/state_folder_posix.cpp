#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <memory>

#include "store/folder_setting.hpp"
#include "store/sqlite/failure.hpp"
#include "store/sqlite/state_folder.hpp"

namespace clus::store {
namespace {

Error error_of(int code) {
  if (code == ENOSPC || code == EDQUOT) return Error::DiskFull;
  return code == ENAMETOOLONG ? Error::PathTooLong : Error::AccessDenied;
}

void sync_folder(const std::string& folder) {
  const int handle = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (handle < 0) return;   // one that we may write to and not read: nothing more can be done
  ::fsync(handle);
  ::close(handle);
}

void make(const std::string& folder) {
  if (::mkdir(folder.c_str(), 0700) == 0) {
    const auto parent = folder.rfind('/');
    sync_folder(parent == std::string::npos ? "." : folder.substr(0, parent + 1));
    return;
  }
  const int code = errno;
  struct stat status;
  if (::stat(folder.c_str(), &status) == 0 && S_ISDIR(status.st_mode)) return;
  if (code == EEXIST || code == ENOTDIR)
    fail(Error::AccessDenied, "The state folder cannot be created: " + folder + " is a file. " + advice_to_set_folder());
  fail(error_of(code), "The state folder cannot be created: " + folder + ": " + std::strerror(code) + ". " + advice_to_set_folder());
}

void make_with_parents(const std::string& folder) {
  struct stat status;
  if (::stat(folder.c_str(), &status) == 0) return;
  for (auto slash = folder.find('/', 1); slash != std::string::npos; slash = folder.find('/', slash + 1)) {
    make(folder.substr(0, slash));
  }
  make(folder);
}

void refuse_foreign_link(const std::string& folder) {
  struct stat status;
  if (::lstat(folder.c_str(), &status) != 0 || !S_ISLNK(status.st_mode)) return;
  if (status.st_uid == ::geteuid() || status.st_uid == 0) return;
  fail(Error::AccessDenied, "The state folder " + folder + " is a link made by user " + std::to_string(status.st_uid) + ". " + advice_to_set_folder());
}

std::string resolve(const std::string& folder) {
  const std::unique_ptr<char, decltype(&std::free)> real(::realpath(folder.c_str(), nullptr), &std::free);
  if (!real) fail(Error::AccessDenied, "The state folder " + folder + " cannot be reached: " + std::strerror(errno) + ". " + advice_to_set_folder());
  return real.get();
}

// As a word of a command.
std::string for_shell(const std::string& path) {
  constexpr char kPlain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-+,:@%";
  if (path.find_first_not_of(kPlain) == std::string::npos) return path;
  std::string word = "'";
  for (const char c : path) word += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return word + "'";
}

void refuse_foreign_folder(const std::string& folder) {
  struct stat status;
  if (::lstat(folder.c_str(), &status) != 0 || !S_ISDIR(status.st_mode)) {
    fail(Error::AccessDenied, "The state folder " + folder + " is a file. " + advice_to_set_folder());
  }
  if (status.st_uid != ::geteuid()) {
    fail(Error::AccessDenied, "The state folder " + folder + " belongs to user " + std::to_string(status.st_uid) +
                                  ", and this program runs as user " + std::to_string(::geteuid()) + ". " + advice_to_set_folder());
  }
  if ((status.st_mode & (S_IWGRP | S_IWOTH)) == 0) return;
  fail(Error::AccessDenied, "Users other than its owner can write to the state folder " + folder + ". \"chmod 700 " + for_shell(folder) +
                                "\" keeps them out.");
}

}  // namespace

bool StateFolder::is_read_only(const std::string& folder_utf8) noexcept {
  return ::faccessat(AT_FDCWD, folder_utf8.c_str(), W_OK, AT_EACCESS) != 0 && (errno == EROFS || errno == EACCES);
}

StateFolder::StateFolder(const std::string& folder_utf8) {
  std::string folder = folder_utf8;
  while (folder.size() > 1 && folder.back() == '/') folder.pop_back();
  if (folder.empty() || folder.find('\0') != std::string::npos) {
    fail(Error::InvalidName, "The path of the state folder is empty or has a zero byte");
  }
  make_with_parents(folder);
  refuse_foreign_link(folder);
  path_ = resolve(folder);
  refuse_foreign_folder(path_);
  if (is_read_only(path_) && file_size(database()) >= 0) return;   // a snapshot has no owner files
  make(owners());
  refuse_foreign_folder(owners());
}

}  // namespace clus::store
