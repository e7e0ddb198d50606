#include "runner/permissions/ownership.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <deque>
#include <system_error>

#include "base/text.hpp"
#include "runner/permissions/command_line.hpp"

namespace clus::runner {
namespace {

// Returns whether the group or others may write to the file. This covers ACLs, whose mask appears as the group bits.
bool others_can_write(const struct stat& file) { return (file.st_mode & (S_IWGRP | S_IWOTH)) != 0; }

PathFlaw writable(const std::filesystem::path& path) {
  return {.why = "Other users can write to " + as_c_string(path.native()) +
                 ". Remove the write permission for group and others, or choose another location."};
}

PathFlaw unreadable(const std::filesystem::path& path, int code) {
  return {.why = as_c_string(path.native()) + " cannot be accessed: " + std::generic_category().message(code) + "."};
}

}  // namespace

std::optional<PathFlaw> flaw_of_path(const std::filesystem::path& path, uid_t owner) {
  constexpr int kMostLinks = 40;
  std::error_code error;
  const std::filesystem::path whole = absolute(path, error);
  if (error) return unreadable(path, error.value());
  std::deque<std::filesystem::path> rest(whole.begin(), whole.end());
  std::filesystem::path reached;  // the part of the path checked so far, with links resolved
  bool is_shared = false;         // other users can write to `reached`
  for (int links = 0; !rest.empty();) {
    const std::filesystem::path part = rest.front();
    rest.pop_front();
    if (part.empty() || part == ".") continue;
    const bool is_inside = part != ".." && part != "/";
    const std::filesystem::path next = part == ".." ? reached.parent_path() : reached / part;
    struct stat found = {};
    if (::lstat(next.c_str(), &found) != 0) {
      if (errno != ENOENT && errno != ENOTDIR) return unreadable(next, errno);
      return is_shared ? writable(reached) : PathFlaw{true, as_c_string(path.native()) + " does not exist."};
    }
    if (found.st_uid != 0 && found.st_uid != owner && found.st_uid != ::geteuid())
      return PathFlaw{.why = as_c_string(next.native()) + " belongs to the user " + std::to_string(found.st_uid) +
                             ". Make root its owner, or choose another location."};
    // Refuse a hard-linked file in a sticky folder such as /tmp. Other users cannot replace root's files there, but
    // could have created a hard link to any file.
    if (is_inside && is_shared && !S_ISDIR(found.st_mode) && found.st_nlink > 1) return writable(reached);
    if (S_ISLNK(found.st_mode)) {
      const std::filesystem::path target = read_symlink(next, error);
      if (error || ++links > kMostLinks) return unreadable(next, error ? error.value() : ELOOP);
      rest.insert(rest.begin(), target.begin(), target.end());
      continue;
    }
    reached = next;
    is_shared = others_can_write(found);
    if (is_shared && (!S_ISDIR(found.st_mode) || (found.st_mode & S_ISVTX) == 0)) return writable(reached);
  }
  if (is_shared) return writable(reached);
  return std::nullopt;
}

}  // namespace clus::runner
