#include "runner/network/interfaces.hpp"

#include <algorithm>
#include <system_error>
#include <tuple>

#include "base/cause.hpp"
#include "runner/network/netlink.hpp"

namespace clus::runner {
namespace {

Error unreadable(const std::string& what, const std::system_error& error) {
  return cause::keep(Error::ReadFault, "The " + what + " of this machine cannot be read (" + error.what() +
                                           "). Allow the process to open AF_NETLINK sockets.");
}

}  // namespace

Result<std::vector<Interface>> read_interfaces() try {
  network::Tables tables = network::Netlink().tables();
  std::ranges::sort(tables.addresses, {}, [](const network::InterfaceAddress& one) {
    return std::tuple(one.link, one.address.v6, one.is_secondary, one.address, one.prefix);
  });
  std::vector<Interface> interfaces;
  for (const network::InterfaceAddress& one : tables.addresses) {
    const network::Link* const link = tables.link(one.link);
    if (one.is_own && link && !link->is_loopback)
      interfaces.push_back({link->name, link->index, one.address, one.subnet(), link->has_carrier});
  }
  return interfaces;
} catch (const std::system_error& error) {
  return unreadable("interfaces", error);
}

Result<std::vector<Ip>> read_gateways() try {
  const std::set<Ip> gateways = network::Netlink().gateways();
  return std::vector<Ip>(gateways.begin(), gateways.end());
} catch (const std::system_error& error) {
  return unreadable("routes", error);
}

}  // namespace clus::runner
