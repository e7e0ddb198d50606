#pragma once
// The index of IP addresses in addresses/, which finds the node or resource that has an address without reading every
// cluster. The index duplicates hosts/ and the cluster registries, so a transaction that changes an address must update
// the index, too. A store may lack a valid index: has_address_index() then returns false, and readers use the original
// rows.
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/ip_address.hpp"
#include "model/catalog/standard_types.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns the registry keys of a cluster's IPv4 and IPv6 address resources.
Rows address_resources(Transaction& tx, const std::string& cluster_id);

// The node or resource that has an IP address. Exactly one of `node` and `resource_id` is set.
struct AddressHolder {
  std::string cluster_id, node, resource_id;
  bool operator==(const AddressHolder&) const = default;
};
using AddressHolders = std::map<IpAddress, std::vector<AddressHolder>>;

inline bool has_address_index(Transaction& tx) { return tx.has_indexes(std::string(keys::kSeq)); }

// Returns the nodes and resources that have each IP address, by scanning all clusters instead of using the index.
AddressHolders read_all_holders(Transaction& tx);

// Returns the first address of the block that contains `address`. A block is 256 addresses that differ only in the last
// byte.
IpAddress block_of(const IpAddress& address);
AddressHolders read_holders(Transaction& tx, const IpAddress& block);

void foresee_holders(Foreseen& foreseen, const IpAddress& block);

// Writes the IP address index for new clusters, which have no index rows yet.
void write_holders(Transaction& tx, const AddressHolders& holders);

// Builds the IP address index if it is missing or out of date. Gives up silently while a cluster is being created,
// after repeated conflicts, if the store fails, or if there are thousands of clusters.
void make_address_index(Context context);

// Returns whether a block is marked as having no free address. Allocating the last address sets the mark, and freeing
// an address clears it. The mark can be wrong if both happen concurrently.
bool is_full(Transaction& tx, const IpAddress& block);
void set_full(Transaction& tx, const IpAddress& block);

// Replaces the indexed addresses of a node or resource.
void set_addresses(Transaction& tx, const AddressHolder& holder, const std::vector<std::string>& addresses);

// Updates the address index from a resource's Type and Address properties. The resource may be of any type.
void follow_address(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

void forget_addresses(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
