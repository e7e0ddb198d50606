#pragma once
// Creates the drivers of IP addresses and network names, and holds the state that they share on a machine. May be used
// from several threads.
#include <filesystem>
#include <memory>
#include <vector>

#include "base/clock.hpp"
#include "base/result.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner {

class Network {
 public:
  virtual ~Network() = default;  // destroy all its drivers first

  virtual std::unique_ptr<Driver> drive(const AddressGrant& grant, Voice voice) = 0;
  virtual std::unique_ptr<Driver> drive(const NameGrant& grant, Voice voice) = 0;

  // Sets the time, by CLOCK_BOOTTIME, by which all floating addresses expire, including those added later. Adds expired
  // addresses again. Called at each lease renewal, so it waits only for the kernel, never for a driver.
  virtual void prolong(Millis until_ms) = 0;

  // Predicts the outcome of starting the address, from this machine's interfaces alone.
  virtual Outcome foresee(const AddressGrant& grant) = 0;

  // Returns the floating addresses that are configured on this machine now.
  virtual std::vector<Ip> held() = 0;
  // Probes for 200 ms, and returns the MAC address of another host that answers for a held address, or an empty string.
  // Throws if the kernel refuses the probe.
  virtual std::string find_rival(const Ip& address) = 0;

  // Returns the addresses that expired and were added again since the last call, each with the longest time for which
  // it may have been missing.
  virtual std::vector<std::pair<Ip, Millis>> take_lapses() = 0;

  // Writes these names to the cluster's block in the hosts file, unless the block is up to date. May wait for the disk.
  // On failure, cause::kept_for() has the reason.
  virtual Status resolve(const std::vector<NameGrant>& names) = 0;
};

// Removes the floating addresses that an earlier runner has left. No other runner may be running on this machine.
// Throws if the kernel refuses.
void remove_floating_addresses();

// Creates the machine's Network, which removes all leftover floating addresses and starts a thread.
std::unique_ptr<Network> open_network(const std::filesystem::path& hosts_file);

}  // namespace clus::runner
