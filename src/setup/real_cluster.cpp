#include "setup/real_cluster.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "base/contains.hpp"
#include "base/log.hpp"
#include "model/cluster/real_machines.hpp"
#include "model/ground/look.hpp"
#include "model/hosting/first_start.hpp"
#include "model/state/nodes/site_voters.hpp"

namespace clus::setup {
namespace {

constexpr Millis kLongestPollInterval_ms = 200;

bool starts_core_resource(Phase phase) {
  return phase == Phase::CreateIPAddressResources || phase == Phase::CreateNetworkName;
}

}  // namespace

Result<Environment> for_cluster(Environment environment, const std::string& cluster_id) {
  if (!environment.of_machines) return environment;
  const auto is_real = model::is_real_cluster(environment.model(), cluster_id);
  if (!is_real) return is_real.error();
  environment.is_real = *is_real;
  return environment;
}

void RealCluster::expect(const membership::AskNode& ask, const std::string& node) {
  expected_.insert_or_assign(ask.node, Expected{ask, node});
}

std::optional<membership::Event> RealCluster::confirm(const membership::Event& event) {
  is_late_ = is_late_ || std::holds_alternative<membership::DeadlinePassed>(event);
  const auto* const answer = std::get_if<membership::NodeAnswered>(&event);
  if (!answer || answer->status != Error::None) return event;
  const auto expected = expected_.find(answer->node);
  if (expected == expected_.end() || expected->second.ask.ask != answer->ask) return event;  // a stale answer

  const auto& [ask, node] = expected->second;
  const auto status = node.empty() ? answer_of_core_resource(ask.step) : answer_of_machine(ask.step, node);
  if (status) return membership::NodeAnswered{answer->node, answer->ask, *status};
  poll_interval_ms_ = std::min(poll_interval_ms_ + 1, kLongestPollInterval_ms);
  link_.arm(event, poll_interval_ms_);
  return std::nullopt;
}

std::optional<Error> RealCluster::answer_of_machine(Phase phase, const std::string& machine) const {
  if (contains(membership::kCreateSteps, phase))
    return model::objection_to_joining(environment_.model(), machine).status;
  if (phase != Phase::CleanupNode) return Error::None;
  const auto locks = model::locks_of_machine(environment_.model(), machine);
  if (!locks) return Error::RpcServerUnavailable;
  return locks->empty() ? std::optional(Error::None) : std::nullopt;
}

std::optional<Error> RealCluster::answer_of_core_resource(Phase phase) {
  if (!form_ || !starts_core_resource(phase) || form_->state() != membership::Form::State::Closing) return Error::None;
  if (!poll_starts()) return std::nullopt;
  const model::Prospect& start = phase == Phase::CreateNetworkName ? starts_.back() : starts_[form_->address_in_hand()];
  if (start.outcome != Error::None) log::warning(plan_->name + ": " + start.why);
  return start.outcome;
}

// Polls the cluster's IP address and name resources. Returns true, with the results in `starts_`, once all have
// finished starting, including restarts and failovers, or the deadline has passed.
bool RealCluster::poll_starts() {
  if (!starts_.empty()) return true;
  auto starts = model::look_at_starts(environment_.model(), plan_->cluster_id, plan_->core_group_id);
  if (starts && starts->go_on && !is_late_) return false;
  if (starts) starts_ = std::move(starts->resources);
  const Error unknown = starts ? Error::ResourceNotFound : starts.error();
  const std::size_t addresses = plan_->addresses.size();
  starts_.resize(addresses + 1,
                 {unknown, "The outcome of its start is unknown. " + std::string(cause::kept_for(unknown))});
  for (model::Prospect& each : starts_) {
    if (each.outcome != Error::IoPending) continue;
    each = {Error::Timeout, each.why + (each.why.empty() ? "" : " ") +
                                "The start continues. timeouts.create_ms allows the call " +
                                std::to_string(environment_.config.timeouts.create_ms) + " ms."};
  }
  const auto has_failed = [](const model::Prospect& each) { return each.outcome != Error::None; };
  if (model::Prospect& name = starts_.back(); addresses > 0 && name.outcome == Error::ProviderFailed)
    name = {std::find_if(starts_.begin(), starts_.end(), has_failed)->outcome,
            std::string(model::kNameResource) + " stays offline until one of its addresses is online."};
  return true;
}

std::vector<RealCluster::Remark> RealCluster::remarks_before(const membership::Report& report,
                                                             const Failures& failures) const {
  if (report.mark != Mark::End || report.severity == Severity::Fatal) return {};
  // Quorum has no setup phase of its own, so report it at the end of the last phase.
  if (plan_ && report.phase == Phase::ClusterGroupOnline) return remarks_on_quorum();
  std::string why = report.severity == Severity::Warning ? why_warning(report, failures) : std::string();
  if (why.empty()) return {};
  return {{Severity::Warning, std::move(why), report.status}};
}

std::string RealCluster::why_warning(const membership::Report& report, const Failures& failures) const {
  if (!starts_core_resource(report.phase)) {
    const bool joins = report.node != membership::kNoNode && contains(membership::kCreateSteps, report.phase);
    return joins && report.status == Error::NodeUnreachable ? failures.cause_of(report.status) : std::string();
  }
  if (starts_.empty()) return {};
  const model::Prospect& start = report.phase == Phase::CreateNetworkName ? starts_.back() : starts_[report.node];
  return start.outcome == report.status ? start.why : std::string();
}

std::vector<RealCluster::Remark> RealCluster::remarks_on_quorum() const {
  using Remarks = std::vector<Remark>;
  const auto found =
      model::look<Remarks>(environment_.model(), plan_->cluster_id, [&](model::Transaction& tx) -> Result<Remarks> {
        Remarks remarks;
        const auto votes = model::SiteVotes::read(tx, plan_->cluster_id);
        if (!votes) return remarks;
        if (const std::string voter = votes->voter_of_witness(); !voter.empty())
          remarks.push_back({Severity::Informational,
                             std::string(model::kShareWitnessType) + " represents the vote of " + voter + "."});
        for (std::string& warning : votes->warnings()) remarks.push_back({Severity::Warning, std::move(warning)});
        return remarks;
      });
  return found ? *found : Remarks();
}

}  // namespace clus::setup
