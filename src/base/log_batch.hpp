#pragma once
// Batches log lines, so that the log file need not be opened for each line.
namespace clus::log {

// While a Batch exists, lines for the log file are buffered and written a few thousand bytes at a time. Keep its scope
// short, because it also delays the lines of other threads.
class Batch {
 public:
  Batch() noexcept;
  ~Batch();
  Batch(const Batch&) = delete;
  Batch& operator=(const Batch&) = delete;
};

}  // namespace clus::log
