#pragma once
// Connects the standard streams of the program under test to files, so that every run gets the same input and no pipe
// can block.
#include <cstdint>
#include <cstdio>
#include <string>
#include <vector>

namespace clusctl::explore {

using Lines = std::vector<std::string>;

// Redirects a standard stream to or from a file for this object's lifetime, so that child processes inherit the file.
// Output is appended. This affects the whole process, so no other thread may print or start a program meanwhile.
class Redirection {
 public:
  enum Stream { kInput, kOutput, kErrors };
  Redirection(Stream stream, const std::string& file);
  ~Redirection();
  Redirection(const Redirection&) = delete;
  Redirection& operator=(const Redirection&) = delete;

 private:
  Stream stream_;
  std::intptr_t before_ = -1;  // the original stream, as a file descriptor or HANDLE
};

// Returns the non-empty lines in the last `most_bytes` bytes of the file, converted to UTF-8.
Lines read_lines(const std::string& file, std::int64_t most_bytes);

// A file that captures one output stream of a child process.
struct Capture {
  std::string file;
  std::int64_t echoed = 0;

  void echo(std::FILE* to);  // prints the bytes that were appended to the file since the last call
  void clear();
};

// Appends all of the standard input to `file`, and returns whether there was any. Never waits for the first byte,
// because a CI server may leave a pipe open without writing to it. Throws a Failure after 10 seconds or 64 MiB.
bool save_input(const std::string& file);

// Returns whether the standard input is still open, but has no data ready.
bool is_input_pending();

// Returns whether more standard input has arrived since save_input(). Consumes one byte of that input.
bool has_late_input();

}  // namespace clusctl::explore
