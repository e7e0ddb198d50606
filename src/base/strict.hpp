#pragma once
// Handles calls that Windows refuses, but that older versions of this library accept. Strict mode refuses them, too.
// Otherwise they succeed, and leave a warning in the state folder for the test's report. leniencies.hpp lists these
// calls. Thread-safe.
//
// An advisory is a warning that fails no test, even with fail_on_warnings. Use it if an older version accepted the call
// silently, and no source shows that Windows refuses it.
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/leniencies.hpp"
#include "base/result.hpp"

namespace clus {

enum class WarningKind { Warning, Advisory };

// Describes a call that Windows would refuse. `error`, `call` and `remedy` identify the broken rule, so only `reason`
// may contain object names.
struct Violation {
  Leniency leniency{""};
  Error error = Error::None;
  std::string call{};              // the call's name or description, as in "Windows would fail <call>"
  std::string reason{}, remedy{};  // why the call is wrong, and how to fix it, in whole sentences
  WarningKind kind = WarningKind::Warning;
  std::string cause() const { return reason + " " + remedy; }
};

struct StrictMode {
  bool is_on = false;
  std::string_view state_dir{};  // the folder that stores warnings; if empty, they are only logged

  // Returns whether Windows' behavior applies to this case: in strict mode, or if the caller's circumstance `given`
  // selects it in the table of leniencies.
  bool selects(Leniency leniency, Circumstance given = Circumstance::None) const;

  // In strict mode, returns the violation's error and records its explanation. Otherwise warns, and returns `lenient`.
  Error refuse(const Violation& violation, Error lenient = Error::None) const;

  // Logs the violation, and records it in the state folder. Repeats of a rule are dropped, so a retried transaction may
  // call this. I/O errors are ignored.
  void warn(const Violation& violation) const;

  // Records an advisory, a warning that fails no test, for a call that Windows is only suspected to refuse. Does so in
  // strict mode, too.
  void advise(const std::string& call, const std::string& reason, const std::string& remedy) const;

  // Records the advisory "<setting> has no effect, because <why>.", whether or not strict mode is on.
  void advise_of_no_effect(const std::string& setting, const std::string& why) const;
};

struct StrictWarning {
  std::uint32_t code = 0;
  std::string text{};
};

// Returns the warnings recorded in the state folder by all processes: one for each broken rule, oldest first.
std::vector<StrictWarning> read_strict_warnings(std::string_view state_dir, WarningKind kind = WarningKind::Warning);
Status clear_strict_warnings(std::string_view state_dir);  // deletes both warnings and advisories

}  // namespace clus
