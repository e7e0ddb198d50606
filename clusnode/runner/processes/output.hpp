#pragma once
// What the processes of resources print. May be used from several threads, and never waits for the disk.
#include <condition_variable>
#include <cstddef>
#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>

namespace clus::runner::processes {

constexpr std::size_t kLogBytes = 4U << 20U;  // of a file, and of the one older file beside it

// Returns the name of a lock as one word without a slash.
std::string flat_name(std::string lock);

// Writes all files. What the disk does not take in time is left out, and the file says so.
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

// The output of one resource.
class Output {
 public:
  Output(Logs& logs, const std::string& lock) : logs_(logs), file_(logs.file_of(lock)) {}

  void take(std::string_view text);
  void note(const std::string& event);  // a line of the runner's own, with the time

  // Returns the last line that begins with `prefix`, without that, and fit for a message. Only recent lines are known.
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
