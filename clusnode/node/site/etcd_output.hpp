#pragma once
// Parses the output of one etcd process: JSON log lines, or plain text when etcd crashes or rejects its flags.
#include <string>

namespace clus::node {

class EtcdOutput {
 public:
  // Returns the text to log for a line of etcd's output. Empty for a repeated or harmless message, a stack dump or the
  // usage text.
  std::string take(const std::string& line);

  // Returns the message that explains why etcd exited, or else its last message.
  const std::string& last_words() const { return fatal_.empty() ? last_ : fatal_; }

 private:
  std::string last_, fatal_;
  bool dumps_ = false;
};

}  // namespace clus::node
