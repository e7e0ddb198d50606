#pragma once
// An index of IP addresses: the rows of addresses/. It finds who has an address without reading every cluster, and repeats what
// hosts/ and the registries say. A transaction that changes an address there changes it here, too. Older versions do not.
// has_address_index() tells when that has happened, and then the other rows are read.
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/ip_address.hpp"
#include "model/keys.hpp"
#include "model/state/resources/standard_types.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Returns the keys in the registry of the resources that are an address.
Rows address_resources(Transaction& tx, const std::string& cluster_id);

// A node or a resource; the other one is empty.
struct AddressHolder {
  std::string cluster_id, node, resource_id;
  bool operator==(const AddressHolder&) const = default;
};
using AddressHolders = std::map<IpAddress, std::vector<AddressHolder>>;

inline bool has_address_index(Transaction& tx) { return tx.has_indexes(std::string(keys::kSeq)); }

// Reads the rows that the index repeats.
AddressHolders read_all_holders(Transaction& tx);

// A block is the 256 addresses that differ in the last byte only. The one that ends with 0 stands for it.
IpAddress block_of(const IpAddress& address);
AddressHolders read_holders(Transaction& tx, const IpAddress& block);

void foresee_holders(Foreseen& foreseen, const IpAddress& block);

// Writes the first rows of a cluster that has none.
void write_holders(Transaction& tx, const AddressHolders& holders);

// Makes the index if it is missing or out of date. Leaves that to a later call while a cluster is being created, while others
// keep changing clusters, or when the store refuses it; and for good if there are thousands of clusters.
void make_address_index(Context context);

// All addresses of the block are taken. Whoever takes the last one sets it; an address that becomes free clears it. Where both
// happen at once it may be wrong.
bool is_full(Transaction& tx, const IpAddress& block);
void set_full(Transaction& tx, const IpAddress& block);

// Replaces the addresses of the holder.
void set_addresses(Transaction& tx, const AddressHolder& holder, const std::vector<std::string>& addresses);

// Does the same for a resource of any type, by its properties.
void follow_address(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

void forget_addresses(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
