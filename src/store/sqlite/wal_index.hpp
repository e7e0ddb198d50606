#pragma once
// The index of SQLite's write-ahead log: the file <database>-shm, which every connection maps, and the locks on that
// file. Follows https://sqlite.org/walformat.html, so any other SQLite can share the index. The functions return SQLite
// result codes.
#include <cstddef>
#include <string>
#include <vector>

#include "store/sqlite/range_locks.hpp"

namespace clus::store {

class WalIndex {
 public:
  explicit WalIndex(std::string path) : path_(std::move(path)) {}
  WalIndex(const WalIndex&) = delete;
  WalIndex& operator=(const WalIndex&) = delete;
  ~WalIndex() { close(); }

  int open(int mode);  // opens the file, or creates it with the permission bits `mode`
  int map(int region, int size, bool extend, void volatile** mapped);
  int lock(int offset, int count, int flags) const noexcept;
  void remove() noexcept;

 private:
  int join() const noexcept;
  int extend(std::size_t size) const noexcept;
  void close() noexcept;

  const std::string path_;
  int file_ = -1;
  std::size_t step_ = 0;  // size of each mapping, in bytes
  std::vector<char*> mappings_;
};

}  // namespace clus::store
