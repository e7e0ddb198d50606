#pragma once
// The messages for a program that has run out of file descriptors. They accompany the error NotEnoughMemory.
#include <cerrno>

namespace clus::store {

// Returns an explanation and a remedy if the errno `code` is EMFILE or ENFILE, otherwise null.
inline const char* lack_of_descriptors(int code) noexcept {
  if (code == EMFILE)
    return "This program has too many open files. Close some, or raise its limit: \"ulimit -n\" in a shell, "
           "LimitNOFILE in "
           "a systemd unit.";
  if (code == ENFILE) return "The system has too many open files. Stop some programs, or raise the limit fs.file-max.";
  return nullptr;
}

}  // namespace clus::store
