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

// Describes an API call that Windows would refuse. Duplicates are detected by `error`, `call` and `remedy`, so put
// object names only in `reason`.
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

  // Returns whether to behave like Windows in the case that `leniency` names. True in strict mode, or if the table of
  // leniencies lists the circumstance `given` for that case.
  bool selects(Leniency leniency, Circumstance given = Circumstance::None) const;

  // Handles a call that Windows would refuse. In strict mode, returns Windows' error and records a message. Otherwise
  // records a warning and returns `lenient`.
  Error refuse(const Violation& violation, Error lenient = Error::None) const;

  // Logs a call that Windows would refuse, and stores the warning for the test's report. Duplicates are dropped, so a
  // retried transaction may call this again. I/O errors are ignored.
  void warn(const Violation& violation) const;

  // Records a warning that never fails a test (an advisory), even in strict mode. Use it for a call that Windows is
  // only suspected to refuse.
  void advise(const std::string& call, const std::string& reason, const std::string& remedy) const;

  // Warns, without ever failing a test, that "<setting> has no effect, because <why>."
  void advise_of_no_effect(const std::string& setting, const std::string& why) const;
};

struct StrictWarning {
  std::uint32_t code = 0;
  std::string text{};
};

// Returns the warnings about calls that Windows would refuse, from all processes that use `state_dir`: oldest first,
// without duplicates.
std::vector<StrictWarning> read_strict_warnings(std::string_view state_dir, WarningKind kind = WarningKind::Warning);
// Deletes the stored warnings of both kinds.
Status clear_strict_warnings(std::string_view state_dir);

}  // namespace clus
