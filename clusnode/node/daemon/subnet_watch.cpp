#include "node/daemon/subnet_watch.hpp"

#include <algorithm>
#include <utility>

#include "base/contains.hpp"
#include "base/log.hpp"

namespace clus::node {
namespace {

constexpr std::size_t kOwnNeighbours = 4, kAllNeighbours = 8;
constexpr unsigned kRoundsBeforeWarning = 20;

bool answers_a_peer(const IpAddress& host, const std::vector<PeerAddress>& peers, NetworkFacts& around) {
  return std::ranges::any_of(peers, [&](const PeerAddress& peer) {
    const auto& probes = peer.published.probes;
    return probes && probes->contains(host) && probes->at(host) == model::ProbeResult::Answers &&
           around.is_alive(peer.machine);
  });
}

// Returns whether a refused TCP probe came from the target itself (Vouched), judging by a recently confirmed ARP entry.
// By default, Linux trusts an entry in use for up to 45 seconds, and checks it 5 seconds later.
Echo::Refusal refusal_by(const IpAddress& target, NetworkFacts& around) {
  constexpr std::uint32_t kLongestUnconfirmed_ms = 50'000;
  const bool is_vouched = std::ranges::any_of(around.neighbours(), [&](const auto& each) {
    return static_cast<const IpAddress&>(each.address) == target && each.is_resolved &&
           each.confirmed_ago_ms <= kLongestUnconfirmed_ms;
  });
  return is_vouched ? Echo::Refusal::Vouched : Echo::Refusal::Bare;
}

}  // namespace

SubnetWatch::SubnetWatch(model::MachineAddress own, std::uint16_t port, bool answers,
                         const model::ProbeResults& published)
    : own_(std::move(own)), port_(port), answers_(answers), history_(published) {}

bool SubnetWatch::is_in_subnet(const IpAddress& address) const {
  return address.v6 == own_.address.v6 && network_of(address, own_.prefix) == network_of(own_.address, own_.prefix);
}

void SubnetWatch::receive() {
  if (socket_) socket_->receive();
}

void SubnetWatch::restart() {
  history_.restart();
  targets_.clear();
}

void SubnetWatch::begin_round(const std::vector<PeerAddress>& peers, NetworkFacts& around) {
  targets_.clear();
  std::set<IpAddress> machines;
  std::set<std::pair<std::string, std::string>> adapters;
  for (const PeerAddress& peer : peers) {
    const model::MachineAddress& its = peer.published;
    if (its.prefix != own_.prefix || !is_in_subnet(its.address)) continue;
    if (!adapters.emplace(peer.machine, its.adapter).second) continue;
    machines.insert(its.address);
    // Send no TCP probes to an address without published probe results: its daemon would log each connection.
    targets_[its.address] = {.port = peer.port, .takes_tcp = its.probes.has_value()};
    if (its.probes) probers_[its.address].machine = peer.machine;
  }
  std::erase_if(probers_, [&](const auto& each) { return !machines.contains(each.first); });
  choose_neighbours(peers, around);
  std::set<IpAddress> others = neighbours_, quiet_gateways;
  for (const IpAddress& each : gateways_to_ask(peers, around)) {
    others.insert(each);
    if (!answers_a_peer(each, peers, around)) quiet_gateways.insert(each);
  }
  for (const IpAddress& each : others) targets_.try_emplace(each, ProbeTarget{.port = port_, .takes_udp = false});
  history_.aim(machines, others, quiet_gateways);

  if (targets_.empty()) return socket_.reset();
  if (descriptor() < 0) socket_.emplace(own_.address, answers_ ? port_ : 0);
  if (descriptor() < 0) return restart();
  socket_->begin_round(targets_);
}

// Returns the gateways to probe while a machine with a heartbeat does not answer on this subnet. The published result
// tells that machine whether the gateway answers probes at all.
std::set<IpAddress> SubnetWatch::gateways_to_ask(const std::vector<PeerAddress>& peers, NetworkFacts& around) const {
  const auto is_missed = [&](const PeerAddress& peer) {
    const model::MachineAddress& its = peer.published;
    return its.probes && its.has_carrier && history_.misses(its.address) && around.is_alive(peer.machine);
  };
  if (std::ranges::none_of(peers, is_missed)) return {};
  std::set<IpAddress> unfit = around.local_addresses(), gateways;
  for (const PeerAddress& peer : peers) unfit.insert(peer.published.address);
  for (const IpAddress& each : around.gateways())
    if (gateways.size() < kOwnNeighbours && is_in_subnet(each) && !unfit.contains(each)) gateways.insert(each);
  return gateways;
}

// Chooses hosts outside the site to probe while all other machines are silent. Includes the hosts that the silent
// machines probe, because both sides must test the same host to find whose link has failed.
void SubnetWatch::choose_neighbours(const std::vector<PeerAddress>& peers, NetworkFacts& around) {
  const std::vector<IpAddress> silent = history_.machines_in_doubt();
  std::vector<IpAddress> theirs;
  bool is_in_doubt = false;
  for (const PeerAddress& peer : peers) {
    const model::MachineAddress& its = peer.published;
    if (!its.probes || !its.has_carrier || !contains(silent, its.address) || !around.is_alive(peer.machine)) continue;
    is_in_doubt = true;
    for (const auto& [address, result] : *its.probes)
      theirs.insert(model::is_reached(result) ? theirs.begin() : theirs.end(), address);
  }
  if (!is_in_doubt) return neighbours_.clear();

  std::set<IpAddress> unfit = around.local_addresses();
  for (const PeerAddress& peer : peers) unfit.insert(peer.published.address);
  std::erase_if(neighbours_, [&](const IpAddress& each) { return unfit.contains(each); });
  const auto add = [&](const IpAddress& address, std::size_t most) {
    if (neighbours_.size() < most && is_in_subnet(address) && !unfit.contains(address)) neighbours_.insert(address);
  };
  if (neighbours_.size() < kOwnNeighbours) {
    for (const IpAddress& each : around.gateways()) add(each, kOwnNeighbours);
    for (const auto& each : around.neighbours())
      if (each.is_resolved) add(each.address, kOwnNeighbours);
  }
  for (const IpAddress& each : theirs) add(each, kAllNeighbours);
}

Echo::Arp SubnetWatch::arp_of(const IpAddress& target, NetworkFacts& around, std::uint32_t round_ms) const {
  Echo::Arp best = Echo::Arp::Unknown;
  for (const auto& each : around.neighbours()) {
    if (static_cast<const IpAddress&>(each.address) != target) continue;
    const Echo::Arp fresh = each.updated_ago_ms <= round_ms ? Echo::Arp::Confirmed : Echo::Arp::Hinted;
    const Echo::Arp resolved = each.confirmed_ago_ms <= round_ms ? fresh : Echo::Arp::Cached;
    best = std::max(best, each.is_resolved ? resolved : Echo::Arp::Unresolved);
  }
  return best;
}

void SubnetWatch::end_round(NetworkFacts& around, std::uint32_t round_ms) {
  if (targets_.empty() || !socket_) return;
  socket_->receive();
  std::map<IpAddress, Echo> echoes;
  for (const auto& [address, target] : targets_) {
    const ProbeAnswer answer = socket_->take_answer(address);
    warn_of_firewall(address, answer, around);
    const bool has_answered = answer == ProbeAnswer::Udp || answer == ProbeAnswer::Tcp;
    echoes[address] =
        has_answered ? Echo{true} : Echo{false, arp_of(address, around, round_ms), answer == ProbeAnswer::Blocked};
    if (answer == ProbeAnswer::Refused) echoes[address].refusal = refusal_by(address, around);
  }
  history_.end_round([&](const IpAddress& address) { return echoes[address]; });
  targets_.clear();
}

void SubnetWatch::warn_of_firewall(const IpAddress& target, ProbeAnswer answer, NetworkFacts& around) {
  const auto prober = probers_.find(target);
  if (prober == probers_.end()) return;
  unsigned& rounds = prober->second.rounds_without_udp;
  if (answer == ProbeAnswer::Udp) rounds = 0;
  if (answer == ProbeAnswer::Udp || rounds == kRoundsBeforeWarning || !targets_.at(target).takes_tcp) return;
  const model::ProbeResults all = results();
  const auto result = all.find(target);
  if (result == all.end() || !model::is_reached(result->second)) return;
  rounds = around.is_alive(prober->second.machine) ? rounds + 1 : 0;
  if (rounds != kRoundsBeforeWarning) return;
  const bool takes_tcp = result->second == model::ProbeResult::Answers;
  log::warning(prober->second.machine + " does not answer probes at " + ip_text(target) +
               (takes_tcp ? ", so TCP connections are used instead" : ", so a fault there may take a minute to find") +
               ". Open UDP and TCP port " + std::to_string(targets_.at(target).port) + " on that network.");
}

}  // namespace clus::node
