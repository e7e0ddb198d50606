#include "node/daemon/interface_row.hpp"

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "node/refusal.hpp"
#include "runner/network/interfaces.hpp"

namespace clus::node {

std::vector<model::MachineAddress> read_own_addresses() {
  std::vector<model::MachineAddress> addresses;
  // Escape the adapter names, because the kernel allows almost any bytes in them.
  for (const runner::Interface& each : must(runner::read_interfaces()))
    addresses.push_back(
        {printable(each.name), {each.address.v6, each.address.bytes}, each.subnet.prefix, each.has_carrier});
  return addresses;
}

void publish_interfaces(const std::string& machine, store::Store& copy, store::Store& origin,
                        const std::function<std::vector<model::MachineAddress>()>& addresses) {
  const std::string key = model::keys::interfaces(machine);
  const auto stored = copy.range({.key = key});
  if (!stored) return;  // other threads log why the local replica is not current

  // Create the row only if some machine has a resource runner. An existing row is always kept up to date.
  if (stored->kvs.empty()) {
    const auto shifts = copy.range(store::below(std::string(model::keys::kShifts)));
    if (!shifts || shifts->kvs.empty()) return;
  }
  const std::string value = model::encode_interfaces(machine, addresses());
  if (!stored->kvs.empty() && stored->kvs.front().value == value) return;
  // Require the heartbeat key, so that a machine that was removed from the site cannot recreate its row.
  const store::Guard is_alive{.key = model::keys::alive(machine), .cmp = store::Guard::Cmp::Gt};
  must(origin.txn({.guards = {is_alive}, .then = {store::Put{key, value}}}));
}

}  // namespace clus::node
