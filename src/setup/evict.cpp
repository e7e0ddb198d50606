#include "setup/evict.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/log.hpp"
#include "model/cluster/members.hpp"
#include "model/state/refusals.hpp"
#include "setup/recover.hpp"

namespace clus::setup {
namespace {

using membership::Change;
using membership::Committed;

}  // namespace

EvictCall::EvictCall(const Environment& environment, NodeLink& link, std::string cluster_id, std::uint32_t number,
                     std::string node, PhaseFaults injected)
    : Call(environment, link, {}, std::move(injected)),
      cluster_id_(std::move(cluster_id)),
      node_(std::move(node)),
      number_(number),
      machine_(environment.config.timeouts.retries, faults_.phases().contains(Phase::EvictNode)) {}

Committed EvictCall::commit(const membership::Commit& commit) {
  const auto model = environment_.model();
  switch (commit.change) {
    case Change::Remove: return {commit.change, model::evict_member(model, cluster_id_, number_, attempt_id_, node_, &eviction_).error()};
    case Change::Release: return {commit.change, clean_up().error()};
    default: return {commit.change, Error::InternalError};
  }
}

Status EvictCall::clean_up() {
  if (eviction_.cleanup == model::Cleanup::Impossible) return Error::RpcServerUnavailable;
  if (eviction_.cleanup == model::Cleanup::ByName) {
    if (const Status cleared = model::clear_computer(environment_.model(), node_); !cleared) return cleared;
  }
  return model::release_host(environment_.model(), node_, attempt_id_);
}

Failure EvictCall::failure() const {
  const Phase phase = is_left_uncleaned() ? Phase::CleanupNode : Phase::EvictNode;
  return {node_, phase, is_left_uncleaned() ? cleanup_status() : status(), faults_.last_injection(phase, node_)};
}

void EvictCall::explain() const {
  const bool is_out = is_left_uncleaned();
  const Failure failed = failure();
  const Error why = failed.status;
  const std::string result = "Node " + node_ + (is_out ? " is evicted, but not cleaned up." : " is not evicted.");
  if (failed.is_injected())
    (void)cause::keep(status(), result + " " + describe(environment_, failed) + (is_out ? " The eviction need not be repeated." : ""));
  else if (why == Error::Timeout && !faults_.hint_at_timeout().empty())
    (void)cause::keep(status(), result + faults_.hint_at_timeout());
  else if (is_out && eviction_.cleanup == model::Cleanup::Impossible)
    (void)cause::keep(status(), result + " Its computer cannot be reached. When it is back, run Clear-ClusterNode, or "
                                         "\"clusctl computer clear " + node_ + "\".");
  else if (is_out)
    (void)cause::keep(status(), result + " It did not confirm its cleanup: " + error_in_words(why) +
                                    ". The eviction need not be repeated." + hint_at_running(environment_, node_));
}

void EvictCall::leave_uncleaned() {
  // A simulated computer finishes a cleanup that it has begun (MS-CSVP 3.8.4.1).
  const Injection injected = faults_.last_injection(Phase::CleanupNode, node_);
  std::optional<Millis> cleaned_ms;
  if (!environment_.of_machines && cleanup_status() == Error::Timeout && !injected.effect.has_outcome())
    cleaned_ms = environment_.clock.now() + std::max<Millis>(injected.delay_ms() - environment_.config.timeouts.create_ms, 0);
  if (const Status ended = model::end_eviction(environment_.model(), attempt_id_, cleaned_ms); !ended)
    log::warning("the eviction of " + node_ + " could not be completed: " + error_in_words(ended.error()));
}

Evicted evict_node(const Environment& environment, WaitingLink& link, const std::string& cluster_id,
                   std::uint32_t number, const std::string& node, Millis timeout_ms) {
  if (const Status recovered = recover(environment); !recovered) return {recovered.error()};
  config::Config config = environment.config;
  config.timeouts.create_ms = std::min(config.timeouts.create_ms, timeout_ms);
  auto injected = PhaseFaults::read(environment.model(), faults::kEvict, cluster_id, environment.config.scenario);
  if (!injected) return {injected.error()};
  const auto of_cluster = for_cluster(environment, cluster_id);
  if (!of_cluster) return {of_cluster.error()};
  EvictCall call(of_cluster->with(config), link, cluster_id, number, node, std::move(*injected));
  run(call, link);
  Evicted evicted{call.status(), call.cleanup_status(), call.is_out_of_reach()};
  if (call.is_left_uncleaned()) call.leave_uncleaned();
  if (evicted.status == Error::CantEvictActiveNode && !call.failure().is_injected()) {
    const std::string why = "Without node " + node + " the cluster would have no node, or no majority of its votes.";
    evicted.status = cause::keep(model::refusal::kBadEviction, why + " Start more nodes first, or destroy the cluster.");
  }
  call.explain();
  if (evicted.status == Error::None) log::info("node " + node + " was evicted");
  else if (!call.is_left_uncleaned())
    log::warning("node " + node + " was not evicted: " + error_in_words(evicted.status) + origin_in_log(call.failure()));
  else log::warning("node " + node + " was evicted and not cleaned up: " + error_in_words(evicted.cleanup) + origin_in_log(call.failure()));
  return evicted;
}

}  // namespace clus::setup
