#pragma once
// Logs the output of the processes of resources. May be used from several threads, and never waits for the disk.
#include <condition_variable>
#include <cstddef>
#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>

namespace clus::runner::processes {

constexpr std::size_t kLogBytes = 4U << 20U;  // size at which a log file rotates; one older file is kept

// Returns a lock's name with its slash replaced by a hyphen, for use as a file name.
std::string flat_name(std::string lock);

// Writes the log files of all resources on a background thread. Output that arrives faster than the disk takes it is
// dropped, with a note in the file.
class Logs {
 public:
  explicit Logs(std::filesystem::path folder);

  std::string file_of(const std::string& lock) const;
  void append(const std::string& file, std::string_view text);

 private:
  struct Backlog {
    std::string text;
    std::size_t lost_bytes = 0;
  };

  void write(const std::stop_token& token);

  const std::filesystem::path folder_;
  std::mutex mutex_;
  std::condition_variable_any filled_;
  std::map<std::string, Backlog> backlogs_;
  std::jthread writer_;
};

// Logs the output of one resource, and keeps its recent lines for error messages.
class Output {
 public:
  Output(Logs& logs, const std::string& lock) : logs_(logs), file_(logs.file_of(lock)) {}

  void take(std::string_view text);
  void note(const std::string& event);  // logs a timestamped line from the runner itself

  // Returns the last recent output line that begins with `prefix`, without the prefix, and shortened and escaped for a
  // message. Returns an empty string if there is none.
  std::string last_line(std::string_view prefix = {}) const;
  void forget();

  std::string whereabouts() const { return "Its output is in " + file_ + '.'; }

 private:
  Logs& logs_;
  const std::string file_;
  mutable std::mutex mutex_;
  std::string recent_;
  bool is_in_line_ = false;
};

}  // namespace clus::runner::processes
