#include "node/site/reserved.hpp"

namespace clus::node {

// A Network Name is a single label, to which DNS adds a zone.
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

}  // namespace clus::node
