#pragma once
// Records and logs the failed phases of one setup call, so that the call's error can be traced to a node or an injected
// fault. The call passes in each progress report whose severity is Warning or Fatal.
#include <map>
#include <optional>
#include <string>

#include "membership/machine.hpp"
#include "setup/explain.hpp"

namespace clus::setup {

class Failures {
 public:
  Failures(const Environment& environment, const PhaseFaults& faults) : environment_(environment), faults_(faults) {}

  // Records and logs a failed phase. `object` is the object name that the progress callback receives.
  void record(const membership::Report& report, const std::string& object);

  bool has_fatal() const { return first_fatal_.has_value(); }

  // Returns the last failure with this status that a node or an injected fault caused, or null.
  const Failure* last_with(Error status) const;

  // Returns whether the last failure with this status was injected. False if there was no such failure.
  bool is_injected(Error status) const;
  // Returns the error text for the failure that last_with() finds, or an empty string if it finds none.
  std::string cause_of(Error status) const;

  // Returns a log text for the call's result: the status, and the phase, node and injected fault that caused it.
  std::string summary(Error status) const;

 private:
  struct Fatal {
    Error status;
    std::string place;  // log text such as " in phase 100 (ValidateNodeState) of N1, by fault 3"
  };

  const Environment& environment_;
  const PhaseFaults& faults_;
  std::optional<Fatal> first_fatal_;
  std::map<Error, Failure> last_;
};

}  // namespace clus::setup
