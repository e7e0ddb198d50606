#pragma once
// A simulated computer as a test has described it, and leftover computer accounts. Their rows belong to the scope
// keys::kSeq and outlive clusters. Released libraries ignore them.
//
// The row in hosts/ is the computer's belief about its cluster. While that cluster has it as a node, the node's rows
// hold its power, release and adapters: read such a computer through inventory.hpp.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/windows_release.hpp"
#include "model/state/addresses/subnet.hpp"
#include "model/state/resources/virtual_disks.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline constexpr std::string_view kComputerRows = "computers/", kAccountRows = "accounts/", kFormerNodeRows = "former/";
inline constexpr std::size_t kMostAdapters = 64, kMostDisksOfComputer = 256, kMostFeatures = 512;
inline constexpr char kClusteringFeature[] = "Failover-Clustering";

// A value in hosts/: the computer missed its cleanup, and keeps its configuration until it is cleared.
inline constexpr char kNeedsClearing[] = "NeedsClearing";

struct Adapter {
  std::string name;
  Subnet subnet;
  std::string address{};  // empty: any free one
  std::string gateway{};  // empty: none
  bool dhcp = false;

  bool operator==(const Adapter&) const = default;
};

// A domain, release or list of adapters that is not set fits every cluster.
struct Computer {
  std::string name;
  bool is_described = false;            // it has a row
  std::optional<std::string> domain{};  // empty: a workgroup
  const WindowsRelease* release = nullptr;
  std::vector<Adapter> adapters{};             // in distinct subnets
  std::optional<std::vector<DiskId>> disks{};  // not set: those of the configuration
  bool has_feature = true;
  bool is_off = false;
  Millis off_until_ms = 0;                      // not 0: it is off only because it reboots
  std::uint32_t processors = 0, memory_mb = 0;  // 0: the usual
  std::vector<std::string> features{};          // other than clustering; they have no effect
  Millis booted_ms = 0;                         // 0: not known yet

  const Adapter* adapter_on(const Subnet& subnet) const;
  bool operator==(const Computer&) const = default;
};

// A computer that was never rebooted has started so long before it was first described, or its cluster was created.
inline constexpr Millis kFirstUptime_ms = 3'600'000;

// Returns a healthy computer for a name without a row.
Computer read_computer(Transaction& tx, const std::string& name);
void write_computer(Transaction& tx, const Computer& computer);

// Keeps the name of a node that leaves its cluster simulated. That does not describe the computer.
void remember_former_node(Transaction& tx, const std::string& name, Millis booted_ms);

// Returns the node, described computer or former node that has this name or NetBIOS name, or the described one that has
// this address. Empty: there is none.
std::string stored_computer_name(Transaction& tx, const std::string& name);

// A reboot is too short to be seen by polling, so shutdowns are counted. A node's count ends with the node.
struct Shutdowns {
  std::uint32_t of_computer = 0, of_node = 0;
  bool last_was_graceful = false, last_of_node_was_graceful = false;
};
Shutdowns read_shutdowns(Transaction& tx, const std::string& name, const std::string& cluster_id, std::uint32_t node);
void count_shutdown(Transaction& tx, const std::string& name, bool is_graceful);

// These need no transaction, so that those who describe nothing pay one read.
Result<bool> is_described(Context context, const std::string& name);
Result<bool> has_computers(Context context);

// Returns the cause for a call that needs the computer to run.
std::string why_off(const Computer& computer);

// Keeps the book from giving away the fixed addresses of computers, and those of their gateways.
class AddressBook;
void reserve_described_addresses(Transaction& tx, AddressBook& book);

// A disk is named by its signature, in decimal or after 0x, or by its GUID.
std::optional<DiskId> parse_disk_id(std::string_view text);
std::string disk_id_text(const DiskId& id);

// Returns why a resource cannot start on a node that does not see its disk. Empty: it can.
std::string why_disk_is_missing(Transaction& tx, const std::string& cluster_id, const std::string& resource_id,
                                const std::string& node);

}  // namespace clus::model
