#pragma once
// The rule for calls that Windows refuses and earlier releases accept: strict mode refuses them, too. Otherwise they
// work, and leave a warning in the state folder for the report of a test. leniencies.hpp lists them. Threads: any.
//
// An advisory is a warning that fails no test, even one with fail_on_warnings. Use it for a call that a release has
// accepted in silence, and where no source shows that Windows refuses the call.
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/leniencies.hpp"
#include "base/result.hpp"

namespace clus {

enum class WarningKind { Warning, Advisory };

// The error, the call and the remedy identify a rule, so only the reason may name objects.
struct Violation {
  Leniency leniency{""};
  Error error = Error::None;
  std::string call{};              // completes "Windows would fail ..."
  std::string reason{}, remedy{};  // whole sentences
  WarningKind kind = WarningKind::Warning;
  std::string cause() const { return reason + " " + remedy; }
};

struct StrictMode {
  bool is_on = false;
  std::string_view state_dir{};  // empty: warnings are only logged

  // Returns whether Windows' behavior applies. `given` is a circumstance that holds.
  bool selects(Leniency leniency, Circumstance given = Circumstance::None) const;

  // In strict mode, returns the error with its cause. Otherwise warns, and returns `lenient`.
  Error refuse(const Violation& violation, Error lenient = Error::None) const;

  // Records and logs the first violation of each rule, so a repeated transaction may call it. An I/O error is silent.
  void warn(const Violation& violation) const;

  // Records an advisory in either mode, for a call that Windows is only suspected to refuse.
  void advise(const std::string& call, const std::string& reason, const std::string& remedy) const;

  // Records an advisory in either mode: "SETTING has no effect, because WHY."
  void advise_of_no_effect(const std::string& setting, const std::string& why) const;
};

struct StrictWarning {
  std::uint32_t code = 0;
  std::string text{};
};

// Returns one for each rule that any process has broken, the oldest first.
std::vector<StrictWarning> read_strict_warnings(std::string_view state_dir, WarningKind kind = WarningKind::Warning);
Status clear_strict_warnings(std::string_view state_dir);  // of both kinds

}  // namespace clus
