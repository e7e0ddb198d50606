#pragma once
// Lets many lines share one opening of the log file.
namespace clus::log {

// While one lives, lines for the file are collected, and written a few thousand bytes at a time. Hold it only for as long
// as it takes to log them: it delays the lines of other threads, too.
class Batch {
 public:
  Batch() noexcept;
  ~Batch();
  Batch(const Batch&) = delete;
  Batch& operator=(const Batch&) = delete;
};

}  // namespace clus::log
