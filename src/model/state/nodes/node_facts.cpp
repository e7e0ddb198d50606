#include "model/state/nodes/node_facts.hpp"

#include <algorithm>
#include <vector>

#include "base/numbers.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/membership_rows.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/resiliency.hpp"

namespace clus::model {
namespace {

constexpr char kServiceStopped[] = "Stopped", kAwaitsNetwork[] = "AwaitsNetwork", kCutOff[] = "CutOff";
constexpr char kLosses[] = "Losses", kQuarantinedUntil[] = "QuarantinedUntil", kNodeCleared[] = "Cleared";

template <class Numbers>
Numbers decimals_in(const Record& row, const char* name) {
  Numbers numbers;
  for (const std::string& each : row.list(name))
    numbers.insert(numbers.end(), static_cast<typename Numbers::value_type>(stored_number<std::int64_t>(each)));
  return numbers;
}

void put_decimals(Record& row, const char* name, const auto& numbers) {
  if (numbers.empty()) return row.remove(name);
  std::vector<std::string> texts;
  for (const auto number : numbers) texts.push_back(std::to_string(number));
  row.set_list(name, texts);
}

}  // namespace

membership::Service service_in(const Record& row) {
  using membership::Service;
  if (const NodeState state = state_of(row); state != NodeState::Down)
    return state == NodeState::Up ? Service::Started : Service::Joining;
  if (row.number(kAwaitsNetwork) != 0) return Service::Started;
  if (row.big(value::kDue) != 0)
    return row.find(kQuarantinedUntil) && !row.find(power::kStarting) ? Service::Started : Service::Retrying;
  return row.number(kServiceStopped) != 0 ? Service::Stopped : Service::Off;
}

membership::NodeFacts facts_in(const Record& row, std::uint32_t number) {
  membership::NodeFacts node{.number = number,
                             .losses_ms = decimals_in<std::vector<Millis>>(row, kLosses),
                             .vote = vote_in(row),
                             .due_ms = time_in(row, value::kDue)};
  // The row of a node that is up may still have stale values that describe a down node.
  if (state_of(row) == NodeState::Up) return node;
  node.is_member = false;
  node.service = service_in(row);
  node.is_cleared = row.number(kNodeCleared) != 0;
  node.awaits_network = row.number(kAwaitsNetwork) != 0;
  node.quarantined_until_ms = time_in(row, kQuarantinedUntil);
  node.isolated_until_ms = isolated_until(row);
  return node;
}

void put_facts(Record& row, const membership::NodeFacts& node) {
  using membership::Service;
  if (node.service == Service::Off && service_in(row) != Service::Off)
    row.set_number(kShutdowns, row.number(kShutdowns) + 1);
  // When the node goes down, clear the isolation times left over from an earlier failure.
  if (!node.is_member && state_of(row) == NodeState::Up) end_isolation(row);
  const NodeState absent = node.service == Service::Joining ? NodeState::Joining : NodeState::Down;
  const bool is_kept_out = node.service == Service::Started && node.due_ms != 0;
  set_state(row, node.is_member ? NodeState::Up : absent, node.due_ms);
  if (node.service != Service::Joining && node.service != Service::Retrying) {
    row.remove(power::kStarting);
    row.remove(power::kOffUntil);
    row.remove(power::kFailsToJoin);
  }
  if (node.service != Service::Retrying) row.remove(power::kJoinsFor);
  set_vote(row, node.vote);
  put_number(row, kNodeCleared, node.is_cleared ? 1 : 0);
  put_number(row, kAwaitsNetwork, node.awaits_network ? 1 : 0);
  put_number(row, kServiceStopped, node.service == Service::Stopped || is_kept_out ? 1 : 0);
  put_time(row, kQuarantinedUntil, node.quarantined_until_ms);
  put_decimals(row, kLosses, node.losses_ms);
}

Serials cut_off_in(const Record& quorum_row) { return decimals_in<Serials>(quorum_row, kCutOff); }

void put_cut_off(Record& quorum_row, const Serials& serials) { put_decimals(quorum_row, kCutOff, serials); }

bool is_reachable(Transaction& tx, const std::string& cluster_id, std::uint32_t number) {
  MembershipRows rows(tx, cluster_id);
  const membership::NodeFacts* const node = rows.find(number);
  if (node == nullptr || node->service == membership::Service::Off) return false;
  return std::ranges::any_of(rows.facts().nodes, [&](const membership::NodeFacts& other) {
    return other.is_member && membership::are_connected(*node, other);
  });
}

}  // namespace clus::model
