#include "model/state/nodes/connectivity.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {
namespace {

std::optional<ProbeResult> result_for(const MachineAddress& from, const IpAddress& target) {
  if (!from.probes) return std::nullopt;
  const auto found = from.probes->find(target);
  return found == from.probes->end() ? std::nullopt : std::optional(found->second);
}

bool has_lost(const MachineAddress& from, const IpAddress& target) {
  const auto result = result_for(from, target);
  return result && !is_reached(*result);
}

bool reaches_nobody(const MachineAddress& own) {
  return own.probes && std::ranges::none_of(*own.probes, [](const auto& each) { return is_reached(each.second); });
}

bool is_cut_off(const MachineAddress& own, const std::vector<ProbingAddress>& site) {
  if (!reaches_nobody(own)) return false;
  const auto decides = [&](const auto& third) { return is_reached(third.second) && has_lost(own, third.first); };
  return std::ranges::any_of(site, [&](const ProbingAddress& other) {
    return other.own.probes && result_for(other.own, own.address) == ProbeResult::Missing &&
           std::ranges::any_of(*other.own.probes, decides);
  });
}

// Returns whether two addresses have lost contact in both directions. Addresses that were never in contact do not
// count, because they may be on separate links, such as container bridges.
bool are_parted(const MachineAddress& one, const MachineAddress& other) {
  const bool have_met =
      result_for(one, other.address) != ProbeResult::Absent || result_for(other, one.address) != ProbeResult::Absent;
  return has_lost(one, other.address) && has_lost(other, one.address) && have_met;
}

}  // namespace

Connectivity connectivity_of(const MachineAddress& own, const std::vector<ProbingAddress>& site) {
  if (is_cut_off(own, site)) return Connectivity::CutOff;
  const auto is_parted = [&](const ProbingAddress& other) {
    return are_parted(own, other.own) && !is_cut_off(other.own, site);
  };
  if (std::ranges::none_of(site, is_parted)) return Connectivity::Whole;
  const bool reaches_some = std::ranges::any_of(site, [&](const ProbingAddress& other) {
    const auto result = result_for(own, other.own.address);
    return result && is_reached(*result);
  });
  return reaches_some ? Connectivity::Partial : Connectivity::Alone;
}

bool stays_cut_off(const MachineAddress& own, const std::vector<ProbingAddress>& site) {
  const auto is_own = [&](const ProbingAddress& each) { return each.own.address == own.address; };
  const auto self = std::ranges::find_if(site, is_own);
  return reaches_nobody(own) && std::ranges::any_of(site, [&](const ProbingAddress& other) {
           return (self == site.end() || other.machine != self->machine) && other.own.has_carrier &&
                  other.own.prefix == own.prefix &&
                  network_of(other.own.address, own.prefix) == network_of(own.address, own.prefix);
         });
}

bool is_isolated(const std::string& machine, const IpAddress& address, const std::vector<ProbingAddress>& site) {
  bool is_alone = false;
  for (const auto& [name, own] : site) {
    if (!same_folded(name, machine) || network_of(address, own.prefix) != network_of(own.address, own.prefix)) continue;
    if (!reaches_nobody(own)) return false;
    is_alone = is_alone || connectivity_of(own, site) != Connectivity::Whole;
  }
  return is_alone;
}

std::vector<ProbingAddress> probing_addresses(Transaction& tx) {
  std::vector<ProbingAddress> all;
  for (const auto& [key, row] : tx.list(std::string(keys::kInterfaces))) {
    if (!tx.exists(keys::alive(row.name))) continue;
    for (MachineAddress& each : decode_interfaces(row).value_or(std::vector<MachineAddress>()))
      if (each.probes) all.push_back({row.name, std::move(each)});
  }
  return all;
}

}  // namespace clus::model
