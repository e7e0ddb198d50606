#include "node/runner/solicitation.hpp"

#include <algorithm>

#include "model/state/nodes/machine_interfaces.hpp"
#include "runner/network/netlink.hpp"

namespace clus::node {
namespace {

void solicit_from(const runner::Ip& own, const std::vector<runner::Ip>& hosts) {
  runner::network::Netlink netlink;
  const auto addresses = netlink.addresses();
  const auto beside = std::ranges::find(addresses, own, &runner::network::InterfaceAddress::address);
  if (beside == addresses.end()) return;
  auto entries = netlink.neighbours();
  std::erase_if(entries, [&](const auto& each) { return each.link != beside->link; });
  for (const runner::Ip& host : hosts) {
    const auto entry = std::ranges::find(entries, host, &runner::network::Neighbour::address);
    netlink.solicit(beside->link, host, entry == entries.end() ? nullptr : &*entry);
  }
}

}  // namespace

void solicit_silent_hosts(SiteLine& site) {
  std::optional<std::vector<model::MachineAddress>> published;
  const Status read = model::inspect(site.context(), {}, [&](model::Transaction& tx) {
    published = model::interfaces_of_machine(tx, site.self().name);
    return Status();
  });
  if (!read || !published) return;
  for (const model::MachineAddress& own : *published) {
    std::vector<runner::Ip> silent;
    for (const auto& [host, result] : own.probes.value_or(model::ProbeResults()))
      if (result != model::ProbeResult::Answers) silent.push_back({host});
    if (!silent.empty()) solicit_from({own.address}, silent);
  }
}

}  // namespace clus::node
