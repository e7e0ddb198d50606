#pragma once
// What a daemon publishes of the interfaces of its machine. It does so once any machine of the site has a runner.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/ip_address.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// What an address has heard of another one in its subnet. The letters are stored.
enum class ProbeResult : char {
  Answers = 'A',
  Filtered = 'F',  // it answers only ARP or neighbour discovery
  Silent = 'S',
  Missing = 'M',  // it is silent while others answer
  Absent = 'N',   // it is silent, and has never been reached
};
using ProbeResults = std::map<IpAddress, ProbeResult>;
inline bool is_reached(ProbeResult result) { return result == ProbeResult::Answers || result == ProbeResult::Filtered; }

// An address of the machine's own.
struct MachineAddress {
  std::string adapter{};  // "eth0"
  IpAddress address{};
  std::uint32_t prefix = 0;
  bool has_carrier = true;
  std::optional<ProbeResults> probes{};  // nothing: it sends and answers none, as with an older daemon
  bool operator==(const MachineAddress&) const = default;
};

// Equal lists have equal bytes.
std::string encode_interfaces(const std::string& machine, const std::vector<MachineAddress>& addresses);
std::optional<std::vector<MachineAddress>> decode_interfaces(const Record& row);

// Nothing: the machine has published none. The transaction does not rely on the row, because the keeper follows it.
std::optional<std::vector<MachineAddress>> interfaces_of_machine(Transaction& tx, const std::string& machine);

}  // namespace clus::model
