#pragma once
// What a program is told that cannot open another file. The error is NotEnoughMemory.
#include <cerrno>

namespace clus::store {

// Returns the cause and its remedy if that is what this errno says, else null.
inline const char* lack_of_descriptors(int code) noexcept {
  if (code == EMFILE)
    return "This program has too many open files. Close some, or raise its limit: \"ulimit -n\" in a shell, "
           "LimitNOFILE in "
           "a systemd unit.";
  if (code == ENFILE) return "The system has too many open files. Stop some programs, or raise the limit fs.file-max.";
  return nullptr;
}

}  // namespace clus::store
