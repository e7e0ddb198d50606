#include "node/daemon/probe_history.hpp"

#include <algorithm>

namespace clus::node {
namespace {

using model::ProbeResult;

// Missed probe rounds until a host outside the site counts as silent. Lower than for the site's machines, because such
// a host is probed only after a machine has gone silent.
constexpr unsigned kNeighbourRounds = 4;
// Probe rounds with failed ARP until a target counts as unreachable. The kernel retries ARP once per second.
constexpr unsigned kUnresolvedRounds = 6;
// TCP refreshes of a silent target's ARP entry that prove it reachable. Connections that are merely closing cause
// fewer.
constexpr unsigned kHintsOfTraffic = 5;
// Probe rounds that a machine must miss while other hosts answer, before it counts as Missing. A failure or recovery of
// the whole network reaches all hosts in less time.
constexpr unsigned kLoneRounds = 4;
// How many refused TCP probes count as answers before ARP must confirm the target. This covers the five seconds that
// the kernel waits before it rechecks a stale ARP entry, at one probe per second.
constexpr unsigned kRefusalsBeforeArp = 8;

}  // namespace

ProbeHistory::ProbeHistory(const model::ProbeResults& published) {
  for (const auto& [address, result] : published)
    targets_[address] = {.has_met = result != ProbeResult::Absent,
                         .used_to_answer = result == ProbeResult::Answers,
                         .lone_misses = result == ProbeResult::Missing ? kLoneRounds : 0,
                         .result = result};
}

void ProbeHistory::aim(const std::set<IpAddress>& machines, const std::set<IpAddress>& neighbours,
                       const std::set<IpAddress>& quiet_gateways) {
  std::erase_if(targets_,
                [&](const auto& each) { return !machines.contains(each.first) && !neighbours.contains(each.first); });
  for (const IpAddress& each : neighbours) targets_[each].is_machine = false;
  for (const IpAddress& each : machines) targets_[each].is_machine = true;
  for (auto& [address, target] : targets_) target.is_quiet_gateway = quiet_gateways.contains(address);
}

Echo ProbeHistory::Target::weigh_refusal(const Echo& echo) {
  if (echo.has_answered || echo.refusal == Echo::Refusal::Vouched) {
    bare_refusals = 0;
    return {true};
  }
  if (echo.refusal == Echo::Refusal::None) return echo;
  if (echo.arp == Echo::Arp::Unresolved) bare_refusals = kRefusalsBeforeArp;
  if (bare_refusals == kRefusalsBeforeArp) return {.arp = echo.arp, .is_blocked = true};
  ++bare_refusals;
  return {true};
}

void ProbeHistory::Target::hear(const Echo& echo) {
  if (echo.has_answered) {
    *this = {.is_machine = is_machine,
             .has_met = true,
             .used_to_answer = true,
             .result = ProbeResult::Answers,
             .bare_refusals = bare_refusals};
    return;
  }
  ++misses;
  if (echo.arp != Echo::Arp::Unknown) unresolved = echo.arp == Echo::Arp::Unresolved ? unresolved + 1 : 0;
  if (echo.is_blocked) is_confirmed = true;
  if (unresolved != 0) is_confirmed = false;
  // If the target used to answer, ignore ARP confirmations in the first two missed rounds: they may predate the fault.
  if (echo.arp >= Echo::Arp::Hinted && (misses > 2 || !used_to_answer)) {
    if (echo.arp == Echo::Arp::Confirmed || !used_to_answer || ++hints >= kHintsOfTraffic) is_confirmed = true;
  }
  if (misses < (is_machine ? kSilentRounds : kNeighbourRounds)) return;
  const bool may_drop_probes = is_quiet_gateway && !used_to_answer && echo.arp == Echo::Arp::Cached;
  if (is_confirmed) {
    result = ProbeResult::Filtered;
    has_met = true;
    used_to_answer = false;
    lone_misses = 0;
  } else if (!is_lost() && !may_drop_probes && (used_to_answer || !is_machine || unresolved >= kUnresolvedRounds)) {
    result = ProbeResult::Silent;
  }
}

void ProbeHistory::Target::restart() {
  *this = {.is_machine = is_machine,
           .is_quiet_gateway = is_quiet_gateway,
           .has_met = has_met,
           .used_to_answer = used_to_answer,
           .bare_refusals = bare_refusals};
}

// Returns whether the target is currently reached. Tolerates one miss, because TCP probes go out only every other
// round.
bool ProbeHistory::Target::is_in_contact() const {
  return result == ProbeResult::Filtered || (result == ProbeResult::Answers && misses <= 1);
}

void ProbeHistory::end_round(const std::function<Echo(const IpAddress&)>& echo_of) {
  const bool was_alone = std::ranges::none_of(targets_, [](const auto& each) { return each.second.is_in_contact(); });
  bool has_returned = false, machine_answers = false, neighbour_answers = false, is_confirmed_again = false;
  for (auto& [address, target] : targets_) {
    const Echo echo = target.weigh_refusal(echo_of(address));
    const bool was_lost = target.is_lost();
    if (target.result == ProbeResult::Filtered && echo.arp >= Echo::Arp::Hinted) is_confirmed_again = true;
    target.hear(echo);
    if (was_lost && !target.is_lost()) has_returned = true;
    if (target.result == ProbeResult::Answers && target.is_in_contact())
      (target.is_machine ? machine_answers : neighbour_answers) = true;
  }
  if (was_alone && has_returned)  // after a total outage, give the other targets time to return too
    for (auto& [address, target] : targets_)
      if (target.is_lost()) target.restart();
  compare(machine_answers, neighbour_answers, is_confirmed_again);
}

// Classifies each unreachable target: Missing if it is a machine and other hosts answer, Absent if it was never
// reached, or else Silent. For a machine that was never reached, answers from outside the site do not count, because
// they may come from a local container bridge.
void ProbeHistory::compare(bool machine_answers, bool neighbour_answers, bool is_confirmed_again) {
  const bool is_alone = std::ranges::none_of(targets_, [](const auto& each) { return each.second.is_in_contact(); });
  for (auto& [address, target] : targets_) {
    if (is_alone)
      target.lone_misses = 0;
    else if (is_confirmed_again && target.unresolved >= kUnresolvedRounds)
      target.lone_misses = kLoneRounds;
    else if (target.misses != 0 && (machine_answers || (neighbour_answers && target.has_met)))
      target.lone_misses = std::min(target.lone_misses + 1, kLoneRounds);
    if (!target.is_lost()) continue;
    if (target.is_machine && target.lone_misses == kLoneRounds)
      target.result = ProbeResult::Missing;
    else
      target.result = target.has_met ? ProbeResult::Silent : ProbeResult::Absent;
  }
}

void ProbeHistory::restart() {
  for (auto& [address, target] : targets_) target.restart();
}

model::ProbeResults ProbeHistory::results() const {
  model::ProbeResults all;
  bool awaits_gateway = false, reaches_some = false;
  for (const auto& [address, target] : targets_) {
    if (target.result) all.emplace(address, *target.result);
    if (target.result && !target.is_lost()) reaches_some = true;
    if (!target.result && target.is_quiet_gateway) awaits_gateway = true;
  }
  return awaits_gateway && !reaches_some ? model::ProbeResults() : all;
}

bool ProbeHistory::misses(const IpAddress& target) const {
  const auto found = targets_.find(target);
  if (found == targets_.end() || found->second.is_in_contact()) return false;
  return found->second.is_lost() || found->second.misses > 1;
}

std::vector<IpAddress> ProbeHistory::machines_in_doubt() const {
  std::vector<IpAddress> silent;
  for (const auto& [address, target] : targets_) {
    if (!target.is_machine) continue;
    if (target.is_in_contact()) return {};
    if (target.has_met && target.misses > 1) silent.push_back(address);
  }
  return silent;
}

}  // namespace clus::node
