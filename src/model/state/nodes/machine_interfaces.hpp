#pragma once
// The network interfaces and probe results that each daemon publishes for its machine. Daemons publish them once any
// machine of the site can run real resources.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/ip_address.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// The result of probing another address in the same subnet. The letters are stored, and must not change.
enum class ProbeResult : char {
  Answers = 'A',
  Filtered = 'F',  // the target answers only ARP or neighbour discovery
  Silent = 'S',
  Missing = 'M',  // the target is silent while other hosts answer
  Absent = 'N',   // the target is silent, and has never been reached
};
using ProbeResults = std::map<IpAddress, ProbeResult>;
inline bool is_reached(ProbeResult result) { return result == ProbeResult::Answers || result == ProbeResult::Filtered; }

// An IP address that belongs to the machine itself, rather than to a cluster resource.
struct MachineAddress {
  std::string adapter{};  // adapter name, such as "eth0"
  IpAddress address{};
  std::uint32_t prefix = 0;
  bool has_carrier = true;
  std::optional<ProbeResults> probes{};  // nullopt if the daemon does not probe from this address
  bool operator==(const MachineAddress&) const = default;
};

// Serializes a machine's addresses. Equal lists produce identical bytes.
std::string encode_interfaces(const std::string& machine, const std::vector<MachineAddress>& addresses);
std::optional<std::vector<MachineAddress>> decode_interfaces(const Record& row);

// Returns the addresses that a machine has published, or nothing if it has published none. A concurrent change does not
// abort the transaction, because the controller daemon applies such changes later.
std::optional<std::vector<MachineAddress>> interfaces_of_machine(Transaction& tx, const std::string& machine);

}  // namespace clus::model
