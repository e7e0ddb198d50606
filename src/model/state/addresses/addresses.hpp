#pragma once
// Who has which IP address. All clusters of a store share their networks, so an address is one node's or one resource's. Those
// of the nodes stand in the rows of hosts/, those of resources in the registries of the clusters.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/ip_address.hpp"
#include "model/state/addresses/address_index.hpp"
#include "model/catalog/subnet.hpp"
#include "model/catalog/plan.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Whether a node has it, or a resource that is online.
bool has_online(Transaction& tx, const AddressHolder& holder);
// The same, or it is on its way online and will get there.
bool has_or_gets(Transaction& tx, const AddressHolder& holder);

// How a holder that the index names has an address. The two middle values occur between the change of an online
// resource's address and its restart.
enum class AddressUse { InEffect, UntilRestart, AfterRestart, Outdated };
AddressUse address_use(Transaction& tx, const AddressHolder& holder, const IpAddress& address);

std::optional<Subnet> subnet_of(const Record& network);  // by its key in the registry

// Reads the holders of a block of addresses when it is first asked for one, within a transaction.
class AddressBook {
 public:
  explicit AddressBook(Transaction& tx) : tx_(tx) {}

  const std::vector<AddressHolder>& holders(const IpAddress& address);

  // A free address of a network, the highest first, because people number from below. Nothing: none is left.
  std::optional<IpAddress> find_free(const Subnet& subnet);
  // The same as text, which nobody else gets from this book; empty: none is left.
  std::string take_free(const Subnet& subnet);
  void add(const std::string& address, const AddressHolder& holder);
  // Keeps an address from being given away. It gets no holder, so whoever asks for it by name may still have it.
  void reserve(const std::string& address);

 private:
  bool has_index();  // else it knows all holders from then on
  void take_over(AddressHolders found);
  void know(const IpAddress& address);
  bool is_in_full_block(const IpAddress& address);
  bool is_taken_up(const IpAddress& block) const;

  Transaction& tx_;
  std::optional<bool> has_index_;
  std::set<IpAddress> known_;       // blocks
  std::map<IpAddress, bool> full_;  // blocks
  AddressHolders holders_;
  std::map<std::pair<IpAddress, std::uint32_t>, std::uint32_t>
      tried_;  // by subnet: how many host numbers are known to be taken
};

// What plan_addresses() reads in most cases.
Foreseen foreseen_addresses(const Plan& plan);

// The addresses that a plan gets: of its interfaces, in their order, and of those of its addresses that are leased.
// A real cluster gets none: its machines have theirs, and its runners lease.
PlannedAddresses plan_addresses(Transaction& tx, const Plan& plan);

// The node, or else the cluster, that an address leads to. A resource that is online goes before one that is not. Nothing: nobody
// has it.
Result<std::optional<AddressHolder>> find_holder(Context context, const IpAddress& address);

// Gives an address to the interfaces of a cluster that have none, by the numbers of their nodes, as long as their networks have
// any left. The transaction has the scopes keys::kSeq and that of the cluster.
void give_addresses(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
