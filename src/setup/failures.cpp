#include "setup/failures.hpp"

#include "base/error_names.hpp"
#include "base/log.hpp"

namespace clus::setup {

void Failures::record(const membership::Report& report, const std::string& object) {
  const bool has_index = report.node != membership::kNoNode;  // the report is about one node or one IP address
  const std::string node = has_index && report.phase != Phase::CreateIPAddressResources ? object : std::string();
  const Failure failure{node, report.phase, report.status, faults_.last_injection(report.phase, node)};

  // Remember the last failure for each status. Skip the Aborted and Timeout that other nodes get as a mere consequence,
  // since these would hide the original failure.
  if (failure.is_injected()) {
    if (report.mark == Mark::End) last_.insert_or_assign(report.status, failure);
  } else if (report.status == Error::Aborted && report.severity == Severity::Warning) {
    return;
  } else if (has_index && !(report.status == Error::Timeout && is_injected(Error::Timeout))) {
    last_.insert_or_assign(report.status, Failure{object, report.phase, report.status, failure.injection});
  }

  // Name the responsible injected fault in the log. A cluster-wide phase inherits that of an earlier failure with the
  // same status.
  std::string origin = origin_in_log(failure);
  if (const Failure* const earlier = last_with(report.status); origin.empty() && !has_index && earlier)
    origin = origin_in_log(*earlier);
  const std::string place = "phase " + phase_in_words(report.phase) + " of " + object;
  if (report.severity == Severity::Fatal && !first_fatal_) first_fatal_ = {report.status, " in " + place + origin};
  log::warning("setup " + place + ": " + error_in_words(report.status) + origin);
}

const Failure* Failures::last_with(Error status) const {
  const auto found = last_.find(status);
  return found == last_.end() ? nullptr : &found->second;
}

bool Failures::is_injected(Error status) const {
  const Failure* const last = last_with(status);
  return last && last->is_injected();
}

std::string Failures::cause_of(Error status) const {
  const Failure* const last = last_with(status);
  return last ? describe(environment_, *last) : std::string();
}

std::string Failures::summary(Error status) const {
  if (first_fatal_ && first_fatal_->status == status) return error_in_words(status) + first_fatal_->place;
  const Failure* const last = last_with(status);
  if (!last) return error_in_words(status);
  return error_in_words(status) + " in phase " + phase_in_words(last->phase) +
         (last->node.empty() ? "" : " of " + last->node) + origin_in_log(*last);
}

}  // namespace clus::setup
