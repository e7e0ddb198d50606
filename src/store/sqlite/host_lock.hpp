#pragma once
// Restricts a state folder on a network file system to one computer at a time. SQLite's write-ahead log needs memory
// that all its users share, so processes on different computers would corrupt the database.
//
// The file <folder>/host names the computer that has the folder open. Each process of that computer holds a shared lock
// on the file.
#include <string>

#include "store/sqlite/file.hpp"
#include "store/sqlite/state_folder.hpp"

namespace clus::store {

class HostLock {
 public:
  // The byte to lock. It lies beyond the stored name, because Windows does not let others read a locked byte.
  static constexpr unsigned kHostByte = 1'000;

  // Claims the lock file for `computer`. Throws AccessDenied while processes of another computer hold it.
  HostLock(const std::string& path, const std::string& computer);

 private:
  File file_;
};

// Returns an ID of this computer: its name on Windows, and its boot ID on Linux, which containers share with their
// host.
std::string this_computer();

// Returns whether the path is on a file system that other computers may share. Doubtful cases, such as FUSE, count.
bool is_on_network(const std::string& path);

}  // namespace clus::store
