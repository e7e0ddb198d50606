#pragma once
// Records and logs the phases of one setup call that did not succeed, so that its result can be traced to a node or a
// fault. The call owns this record, and passes it each report that is a warning or fatal.
#include <map>
#include <optional>
#include <string>

#include "membership/machine.hpp"
#include "setup/explain.hpp"

namespace clus::setup {

class Failures {
 public:
  Failures(const Environment& environment, const PhaseFaults& faults) : environment_(environment), faults_(faults) {}

  // `object` is the name that the progress callback gets.
  void record(const membership::Report& report, const std::string& object);

  bool has_fatal() const { return first_fatal_.has_value(); }

  // Returns the last failure with a status that a node or a fault has caused; null: there is none.
  const Failure* last_with(Error status) const;

  // These two are about that failure. Without one, they return false and an empty text.
  bool is_injected(Error status) const;
  std::string cause_of(Error status) const;

  // Returns the result of the call for the log: the status, with the phase, the node and the fault that have caused it.
  std::string summary(Error status) const;

 private:
  struct Fatal {
    Error status;
    std::string place;  // " in phase 100 (ValidateNodeState) of N1", with its origin
  };

  const Environment& environment_;
  const PhaseFaults& faults_;
  std::optional<Fatal> first_fatal_;
  std::map<Error, Failure> last_;
};

}  // namespace clus::setup
