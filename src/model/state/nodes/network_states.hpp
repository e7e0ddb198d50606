#pragma once
// The states of interfaces and networks, which follow from nodes, carriers and faults (MS-CMRP 3.1.4.2.83 and
// 3.1.4.2.94). Pure. Calls and ports both go by these rules.
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/cluster_types.hpp"
#include "faults/fault.hpp"
#include "model/record.hpp"

namespace clus::model {

// Interfaces share the numbers of Unavailable and Up with networks, and have other names for the two between.
inline constexpr NetworkState kInterfaceFailed{1}, kInterfaceUnreachable{2};

// What probes show of an interface of a real cluster: see connectivity.hpp. The numbers are stored.
enum class Connectivity : std::uint32_t {
  Whole = 0,
  Partial = 1,  // it reaches some machines, and not others
  Alone = 2,    // it reaches no machine, and nothing shows whose fault that is
  CutOff = 3,   // the fault is its own
};

// An interface, as faults name it.
struct Attachment {
  std::string_view interface_id, network_id, node_name;
  bool has_carrier = true;
  bool has_route = true;  // see NetworkFaults::without_route()
  Connectivity connectivity = Connectivity::Whole;
};

// The key of an interface of a real cluster has this value while its adapter has no carrier, or is cut off.
inline constexpr char kNoCarrierValue[] = "NoCarrier";
inline bool has_carrier(const Record& interface) { return interface.number(kNoCarrierValue) == 0; }
void set_carrier(Record& interface, bool has_it);

// Released libraries do not know this value, so it only explains a failure.
inline constexpr char kConnectivityValue[] = "Connectivity";
inline Connectivity connectivity_in(const Record& key) { return Connectivity{key.number(kConnectivityValue)}; }

bool is_of_networks(const faults::Fault& fault);

// Those faults of a cluster that take interfaces and networks down.
class NetworkFaults {
 public:
  NetworkFaults() = default;
  explicit NetworkFaults(const std::vector<faults::Fault>& all);

  bool empty() const { return faults_.empty(); }

  // Returns the first fault of the interface itself, or else of its network on its node; null: it works.
  const faults::Fault* of(const Attachment& attachment) const;

  // Returns the ids of the interfaces that fail without a fault of their own, given those of the nodes that are up.
  // An interface that is alone in its subnet can only be tested against the subnets that its node is not on. Windows
  // marks it as failed when all of those are down, because it cannot tell which end is at fault.
  std::set<std::string> without_route(const std::vector<Attachment>& running) const;

  NetworkState interface_state(const Attachment& attachment, bool node_is_up) const;

  bool operator==(const NetworkFaults&) const = default;

 private:
  std::vector<faults::Fault> faults_;
};

// Returns the state of a network whose interfaces have these. `is_in_parts`: an unreachable one reaches some others.
NetworkState network_state(const std::vector<NetworkState>& interfaces, bool is_in_parts = false);

}  // namespace clus::model
