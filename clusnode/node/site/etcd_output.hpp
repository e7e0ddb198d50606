#pragma once
// Reads what one run of etcd prints: lines of JSON, and plain text when it crashes or refuses its flags.
#include <string>

namespace clus::node {

class EtcdOutput {
 public:
  // Returns the line as the log takes it; empty: it repeats the last one, or belongs to a dump of stacks or flags.
  std::string take(const std::string& line);

  // Returns the line that says why etcd ends, or else its last one.
  const std::string& last_words() const { return fatal_.empty() ? last_ : fatal_; }

 private:
  std::string last_, fatal_;
  bool dumps_ = false;
};

}  // namespace clus::node
