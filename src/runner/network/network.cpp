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
