#include "node/daemon/interface_row.hpp"

#include "base/text.hpp"
#include "model/keys.hpp"
#include "node/refusal.hpp"
#include "runner/network/interfaces.hpp"

namespace clus::node {

// The kernel takes any bytes as a name.
std::vector<model::MachineAddress> read_own_addresses() {
  std::vector<model::MachineAddress> addresses;
  for (const runner::Interface& each : must(runner::read_interfaces()))
    addresses.push_back(
        {printable(each.name), {each.address.v6, each.address.bytes}, each.subnet.prefix, each.has_carrier});
  return addresses;
}

// A row that is there is kept true, also when the last runner has gone. A machine that was taken out has no alive key.
void publish_interfaces(const std::string& machine, store::Store& copy, store::Store& origin,
                        const std::function<std::vector<model::MachineAddress>()>& addresses) {
  const std::string key = model::keys::interfaces(machine);
  const auto stored = copy.range({.key = key});
  if (!stored) return;  // others tell why the copy is not current
  if (stored->kvs.empty()) {
    const auto shifts = copy.range(store::below(std::string(model::keys::kShifts)));
    if (!shifts || shifts->kvs.empty()) return;
  }
  const std::string value = model::encode_interfaces(machine, addresses());
  if (!stored->kvs.empty() && stored->kvs.front().value == value) return;
  const store::Guard is_alive{.key = model::keys::alive(machine), .cmp = store::Guard::Cmp::Gt};
  must(origin.txn({.guards = {is_alive}, .then = {store::Put{key, value}}}));
}

}  // namespace clus::node
