#pragma once
// The calls that a test verifies: records of the trace, which all processes append to one file in the state folder.
// They do so if that file exists when they open the folder. A mark is a position in it.
// An object holds only the path, and opens the file for each call. Any thread may use it.
#include <filesystem>
#include <functional>
#include <string>

#include "api/trace/record.hpp"
#include "base/result.hpp"

namespace clus::api::trace {

std::filesystem::path native_path(const std::string& utf8);
bool file_exists(const std::string& utf8);

class CallLog {
 public:
  explicit CallLog(const std::string& state_folder) : file_(state_folder + "/calls.jsonl") {}

  bool is_kept() const { return file_exists(file_); }
  void append(const Json& record) const;

  // Starts the log if there is none or it is full, and returns its end.
  Result<std::uint64_t> mark() const;

  // Passes on each record since a mark. Fails instead of leaving any out.
  Status read(std::uint64_t since, const std::function<void(const Json&)>& take) const;

 private:
  std::uint64_t first_mark() const;

  std::string file_;
};

}  // namespace clus::api::trace
