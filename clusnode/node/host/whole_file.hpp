#pragma once
// A file with mode 600 that is written incrementally and appears atomically. Failures are thrown.
#include <string_view>

#include "node/host/files.hpp"

namespace clus::node {

class WholeFile {
 public:
  explicit WholeFile(const Path& file);
  ~WholeFile();
  WholeFile(const WholeFile&) = delete;
  WholeFile& operator=(const WholeFile&) = delete;

  void append(std::string_view bytes);

  // Syncs the file to disk, and atomically replaces any existing file with its name.
  void publish();

 private:
  void flush();
  void require(bool has_worked) const;

  const Path file_, draft_;
  int descriptor_ = -1;
  bool has_draft_ = false;  // whether the temporary file draft_ exists; O_TMPFILE needs none
  std::string pending_;
};

}  // namespace clus::node
