#pragma once
// The standard streams of explored commands. They are files, so that every run gets the same input and nothing blocks.
// A Redirection replaces the stream of this whole process, so no other thread may print or start a program meanwhile.
#include <cstdint>
#include <cstdio>
#include <string>
#include <vector>

namespace clusctl::explore {

using Lines = std::vector<std::string>;

// While it lives, a process that is started reads from the file, or appends to it.
class Redirection {
 public:
  enum Stream { kInput, kOutput, kErrors };
  Redirection(Stream stream, const std::string& file);
  ~Redirection();
  Redirection(const Redirection&) = delete;
  Redirection& operator=(const Redirection&) = delete;

 private:
  Stream stream_;
  std::intptr_t before_ = -1;  // a descriptor or a HANDLE
};

// Returns the lines that are not empty, within the last so many bytes, as decoded_lines() does.
Lines read_lines(const std::string& file, std::int64_t most_bytes);

// A file that a command writes.
struct Capture {
  std::string file;
  std::int64_t echoed = 0;

  void echo(std::FILE* to);  // what is new
};

// Appends the standard input to a file, if any has arrived. Returns whether it has. A build server may leave a pipe
// open without writing to it, so this never waits for the first byte. Throws a Failure if the input does not end.
bool save_input(const std::string& file);

// Returns whether there is more of it, and discards a byte.
bool has_late_input();

}  // namespace clusctl::explore
