#pragma once
// The drivers of addresses and names, with what they share on a machine. May be used from several threads.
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
  virtual ~Network() = default;  // after its drivers

  virtual std::unique_ptr<Driver> drive(const AddressGrant& grant, Voice voice) = 0;
  virtual std::unique_ptr<Driver> drive(const NameGrant& grant, Voice voice) = 0;

  // Says until when the shift may act, by CLOCK_BOOTTIME. No address outlives that, also none that is added later. One
  // that has lapsed is put back. It takes no longer than the kernel does, whatever the drivers are doing.
  virtual void prolong(Millis until_ms) = 0;

  // Returns how a start of the address would end, as far as this machine's interfaces tell.
  virtual Outcome foresee(const AddressGrant& grant) = 0;

  // The addresses that are online here, and the MAC address of another host that answers for one; empty: none does.
  // The question takes 200 ms. It throws if the kernel refuses.
  virtual std::vector<Ip> held() = 0;
  virtual std::string find_rival(const Ip& address) = 0;

  // Returns the addresses that were put back after a lapse since the last call, each with how long that may have lasted.
  virtual std::vector<std::pair<Ip, Millis>> take_lapses() = 0;

  // Makes these the names of the marked block in the hosts file. Nothing is written if they are there already.
  // It may wait for the disk. cause::kept_for() has the cause of a failure.
  virtual Status resolve(const std::vector<NameGrant>& names) = 0;
};

// Removes the addresses that an earlier runner has left, so no other may be running. Throws if the kernel refuses.
void remove_floating_addresses();

// Does that, too, and starts a thread.
std::unique_ptr<Network> open_network(const std::filesystem::path& hosts_file);

}  // namespace clus::runner
