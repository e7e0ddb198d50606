#pragma once
// A file of mode 600 that is written piece by piece, and appears as a whole or not at all. Failures are thrown.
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

  // Replaces what had the name. The file is on the disk when this returns.
  void publish();

 private:
  void flush();
  void require(bool has_worked) const;

  const Path file_, draft_;
  int descriptor_ = -1;
  bool has_draft_ = false;  // false: it has no name yet, and goes with the process
  std::string pending_;
};

}  // namespace clus::node
