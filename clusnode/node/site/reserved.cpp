#include "node/site/reserved.hpp"

#include "model/state/nodes/machine_interfaces.hpp"
#include "runner/network/interfaces.hpp"

namespace clus::node {

// Returns the machines' names and addresses, which no cluster resource may use. Only a host name's first label is
// reserved, because a Network Name is a single label.
runner::Reserved reserved_in(const Roster& roster) {
  runner::Reserved reserved;
  for (const Machine& machine : roster.machines) {
    reserved.names.push_back(machine.name);
    if (const auto address = runner::Ip::parse(machine.host))
      reserved.addresses.push_back(*address);
    else
      reserved.names.push_back(machine.host.substr(0, machine.host.find('.')));
  }
  return reserved;
}

Result<runner::Reserved> read_reserved(model::Context context) {
  const auto roster = read_roster(context.store);
  if (!roster) return roster.error();
  const auto gateways = runner::read_gateways();
  if (!gateways) return gateways.error();
  const auto own = runner::read_interfaces();
  if (!own) return own.error();
  runner::Reserved all = reserved_in(*roster);
  all.addresses.insert(all.addresses.end(), gateways->begin(), gateways->end());
  for (const runner::Interface& each : *own) all.addresses.push_back(each.address);
  const Status read = model::inspect(context, {}, [&](model::Transaction& tx) {
    for (const Machine& machine : roster->machines) {
      if (const auto addresses = model::interfaces_of_machine(tx, machine.name))
        for (const model::MachineAddress& each : *addresses) all.addresses.push_back({each.address});
    }
    return Status();
  });
  if (!read) return read.error();
  return all;
}

}  // namespace clus::node
