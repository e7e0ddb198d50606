#pragma once
// Byte-range locks that belong to the open file description (F_OFD_SETLK), not to the process: closing another
// descriptor of the same file does not release them. The functions return SQLite result codes.
#include <sqlite3.h>

#include <cstdint>

namespace clus::store {

class RangeLocks {
 public:
  enum class Kind { Shared, Exclusive, None };

  explicit RangeLocks(int file) noexcept : file_(file) {}

  // Sets or releases a lock without waiting. Returns SQLITE_BUSY if another holder has a conflicting lock.
  int set(Kind kind, std::int64_t start, std::int64_t length) const noexcept;

  // Sets `found` to the kind of lock that would block an exclusive lock on the range, or to None.
  int in_the_way(std::int64_t start, std::int64_t length, Kind& found) const noexcept;

 private:
  int file_;
};

}  // namespace clus::store
