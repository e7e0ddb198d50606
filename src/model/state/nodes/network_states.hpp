#pragma once
// Pure functions that derive the states of interfaces and networks from node states, carriers and injected faults
// (MS-CMRP 3.1.4.2.83 and 3.1.4.2.94). API calls and notification ports both use them.
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/cluster_types.hpp"
#include "faults/fault.hpp"
#include "model/catalog/record.hpp"

namespace clus::model {

// The interface states Failed and Unreachable. Interfaces reuse the type NetworkState, whose values Unavailable and Up
// match theirs.
inline constexpr NetworkState kInterfaceFailed{1}, kInterfaceUnreachable{2};

// The connectivity of a real cluster's interface, derived from network probes in connectivity.hpp. The numeric values
// are stored.
enum class Connectivity : std::uint32_t {
  Whole = 0,
  Partial = 1,  // the interface reaches some machines, but not all
  Alone = 2,    // the interface reaches no other machine, and the location of the fault is unknown
  CutOff = 3,   // the interface reaches no host, and other machines confirm that the fault is here
};

// A network interface: the identifiers by which injected faults select it, and the condition of its link.
struct Attachment {
  std::string_view interface_id, network_id, node_name;
  bool has_carrier = true;
  bool has_route = true;  // false if the interface is alone in its subnet, and reaches no other subnet
  Connectivity connectivity = Connectivity::Whole;
};

// Value in the registry key of a real cluster's interface. Set while the adapter has no carrier, or probes show that it
// is cut off from its network.
inline constexpr char kNoCarrierValue[] = "NoCarrier";
inline bool has_carrier(const Record& interface) { return interface.number(kNoCarrierValue) == 0; }
void set_carrier(Record& interface, bool has_it);

// Value in the registry key of an interface that holds its Connectivity. A failure is stored in kNoCarrierValue as
// well.
inline constexpr char kConnectivityValue[] = "Connectivity";
inline Connectivity connectivity_in(const Record& key) { return Connectivity{key.number(kConnectivityValue)}; }

bool is_of_networks(const faults::Fault& fault);

// The injected faults of a cluster that take interfaces or networks down.
class NetworkFaults {
 public:
  NetworkFaults() = default;
  explicit NetworkFaults(const std::vector<faults::Fault>& all);

  bool empty() const { return faults_.empty(); }

  // Returns the first fault injected into the interface, or else the first fault of its network that applies to its
  // node. Returns null if there is none.
  const faults::Fault* of(const Attachment& attachment) const;

  // Returns the ids of the interfaces that fail without a fault of their own. `running` lists the interfaces of the
  // nodes that are up. Windows can test an interface that is alone in its subnet only against subnets that its node is
  // not on. If all those subnets are down, Windows marks the interface as failed, because it cannot tell which end is
  // at fault.
  std::set<std::string> without_route(const std::vector<Attachment>& running) const;

  NetworkState interface_state(const Attachment& attachment, bool node_is_up) const;

  bool operator==(const NetworkFaults&) const = default;

 private:
  std::vector<faults::Fault> faults_;
};

// Returns the state of a network, given the states of its interfaces. `is_in_parts` means that an unreachable interface
// still reaches some of the others.
NetworkState network_state(const std::vector<NetworkState>& interfaces, bool is_in_parts = false);

}  // namespace clus::model
