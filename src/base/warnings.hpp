#pragma once
// Warnings about a program's calls, which are logged and also stored in the state folder for the test's report. A call
// that Windows is known to refuse fails instead. Thread-safe.
//
// An advisory is a warning that fails no test, even with fail_on_warnings. Use an advisory if no source shows that
// Windows refuses the call.
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace clus {

enum class WarningKind { Warning, Advisory };

// Describes what is wrong with a call. Duplicates are detected by `error` and `remedy`, so put object names only in
// `reason`.
struct Violation {
  Error error = Error::None;
  std::string reason{}, remedy{};  // why the call is wrong, and how to fix the call, in whole sentences
  std::string cause() const { return reason + " " + remedy; }

  // Returns `error`, with the cause. Also logs both, because existing programs do not ask for the cause.
  Error refuse() const;
};

struct Warnings {
  std::string_view state_dir{};  // the folder that stores warnings; if empty, warnings are only logged

  // Records that "Windows would fail <call>", or for an advisory that "Windows may fail <call>". Duplicates are
  // dropped, so a retried transaction may repeat a warning. I/O errors are ignored.
  void warn(const std::string& call, const Violation& violation, WarningKind kind = WarningKind::Warning) const;

  // Records an advisory about a call that Windows is only suspected to refuse.
  void advise(const std::string& call, const std::string& reason, const std::string& remedy) const;

  // Records the advisory that "<setting> has no effect, because <why>."
  void advise_of_no_effect(const std::string& setting, const std::string& why) const;
};

struct StoredWarning {
  std::uint32_t code = 0;
  std::string text{};
};

// Returns the warnings of all processes that use `state_dir`: oldest first, without duplicates.
std::vector<StoredWarning> read_warnings(std::string_view state_dir, WarningKind kind = WarningKind::Warning);
// Deletes the stored warnings of both kinds.
Status clear_warnings(std::string_view state_dir);

}  // namespace clus
