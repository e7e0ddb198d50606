#include "runner/network/network.hpp"

#include <utility>

#include "runner/network/address_driver.hpp"
#include "runner/network/floating_addresses.hpp"
#include "runner/network/hosts_file.hpp"
#include "runner/network/name_driver.hpp"

namespace clus::runner {
namespace {

class MachineNetwork final : public Network {
 public:
  explicit MachineNetwork(const std::filesystem::path& hosts_file) : hosts_(hosts_file) {}

  std::unique_ptr<Driver> drive(const AddressGrant& grant, Voice voice) override {
    return network::drive_address(addresses_, grant, std::move(voice));
  }

  std::unique_ptr<Driver> drive(const NameGrant& grant, Voice voice) override {
    return network::drive_name(grant, std::move(voice));
  }

  Outcome foresee(const AddressGrant& grant) override try {
    const auto found = addresses_.locate(grant);
    return std::holds_alternative<Outcome>(found) ? std::get<Outcome>(found) : Outcome{};
  } catch (const std::system_error& error) {
    return network::refusal_of_kernel(grant.address, error);
  }

  std::vector<Ip> held() override {
    std::vector<Ip> all;
    for (const auto& [address, link] : addresses_.links()) all.push_back(address);
    return all;
  }

  std::string find_rival(const Ip& address) override {
    const auto links = addresses_.links();
    if (!links.contains(address)) return {};
    // Ignore replies from this machine's other adapters, on which Linux also answers for the address.
    std::set<network::Mac> own;
    for (const network::Link& link : network::Netlink().tables().links)
      if (link.mac) own.insert(*link.mac);
    const auto other = network::probe(links.at(address), address, {}, own);
    // If the address has moved away during the probe, the reply came from its new owner and is no conflict.
    return other && addresses_.links().contains(address) ? network::mac_text(*other) : "";
  }

  std::vector<std::pair<Ip, Millis>> take_lapses() override { return addresses_.take_lapses(); }
  void prolong(Millis until_ms) override { addresses_.prolong(until_ms); }
  Status resolve(const std::vector<NameGrant>& names) override { return hosts_.write(names); }

 private:
  network::FloatingAddresses addresses_;
  network::HostsFile hosts_;
};

}  // namespace

void remove_floating_addresses() { network::Netlink().remove_all_floating(); }

std::unique_ptr<Network> open_network(const std::filesystem::path& hosts_file) {
  return std::make_unique<MachineNetwork>(hosts_file);
}

}  // namespace clus::runner
