#pragma once
// Tells a person what a long command is doing: one line on standard error every few seconds. It prints only to a
// terminal, so that scripts and logs get the same output however long a command takes.
#include <string>

namespace clusctl {

// Names the activity while it lives. Objects nest within one thread, and the innermost is shown. The outermost owns
// the thread that prints, because a single call of the library can take long.
class Progress {
 public:
  explicit Progress(std::string activity);
  ~Progress();
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

 private:
  std::string outer_;  // empty: this is the outermost
};

}  // namespace clusctl
