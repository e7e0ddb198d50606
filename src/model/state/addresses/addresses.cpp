#include "model/state/addresses/addresses.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"
#include "model/state/computers/computer.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/identity.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {

bool has_online(Transaction& tx, const AddressHolder& holder) {
  if (!holder.node.empty()) return true;
  const auto cluster = tx.read(keys::cluster(holder.cluster_id));
  if (!cluster || !is_seen(*cluster)) return false;
  const auto row = tx.read(keys::run_resource(holder.cluster_id, holder.resource_id));
  return row && row->number(value::kState) == static_cast<std::uint32_t>(ResourceState::Online);
}

bool has_or_gets(Transaction& tx, const AddressHolder& holder) {
  if (has_online(tx, holder)) return true;
  const auto row = tx.read(keys::run_resource(holder.cluster_id, holder.resource_id));
  return row && is_pledged_online(*row);
}

AddressUse address_use(Transaction& tx, const AddressHolder& holder, const IpAddress& address) {
  const auto stored = holder.resource_id.empty() ? std::nullopt : tx.read(keys::reg_parameters(holder.cluster_id, holder.resource_id));
  if (!stored) return AddressUse::InEffect;      // a node, or a cluster that is being created
  const bool is_running = parse_ip(running_parameters(tx, holder.cluster_id, holder.resource_id).text("Address")) == address;
  if (parse_ip(stored->text("Address")) == address) return is_running ? AddressUse::InEffect : AddressUse::AfterRestart;
  return is_running ? AddressUse::UntilRestart : AddressUse::Outdated;
}

std::optional<Subnet> subnet_of(const Record& network) {
  for (const auto& [addresses, prefixes] :
       {std::pair("IPv4Addresses", "IPv4PrefixLengths"), std::pair("IPv6Addresses", "IPv6PrefixLengths")}) {
    const auto address = network.list(addresses), prefix = network.list(prefixes);
    if (address.empty() || prefix.empty()) continue;
    const auto ip = parse_ip(address.front());
    const auto length = stored_number(prefix.front());
    if (ip && length <= ip->bits()) return Subnet{*ip, length};
  }
  return std::nullopt;
}

// ---- the book -------------------------------------------------------------------------------------------------------

namespace {

constexpr std::uint32_t kBlockSize = 256;
constexpr std::uint32_t kHighest = 0xFFFE;  // host number: in large networks those above are tried last

}  // namespace

bool AddressBook::has_index() {
  if (!has_index_) {
    has_index_ = has_address_index(tx_);
    if (!*has_index_) take_over(read_all_holders(tx_));
  }
  return *has_index_;
}

void AddressBook::take_over(AddressHolders found) {
  holders_.merge(found);  // only the addresses that holders_ already has remain in `found`
  for (const auto& [address, holders] : found) {
    auto& known = holders_[address];
    known.insert(known.end(), holders.begin(), holders.end());
  }
}

void AddressBook::add(const std::string& address, const AddressHolder& holder) {
  if (const auto ip = parse_ip(address)) holders_[*ip].push_back(holder);
}

void AddressBook::reserve(const std::string& address) {
  if (const auto ip = parse_ip(address)) holders_.try_emplace(*ip);
}

void AddressBook::know(const IpAddress& address) {
  if (has_index() && known_.insert(block_of(address)).second) take_over(read_holders(tx_, block_of(address)));
}

// Once for each block.
bool AddressBook::is_in_full_block(const IpAddress& address) {
  if (!has_index()) return false;
  const auto [found, is_new] = full_.try_emplace(block_of(address), false);
  if (is_new) found->second = is_full(tx_, found->first);
  return found->second;
}

const std::vector<AddressHolder>& AddressBook::holders(const IpAddress& address) {
  static const std::vector<AddressHolder> kNone;
  know(address);
  const auto found = holders_.find(address);
  return found == holders_.end() ? kNone : found->second;
}

std::optional<IpAddress> AddressBook::find_free(const Subnet& subnet) {
  const HostNumbers numbers = host_numbers(subnet.network, subnet.prefix);
  const std::uint32_t below = std::min(numbers.last, kHighest) - numbers.first;
  std::uint32_t& tried = tried_[{subnet.network, subnet.prefix}];
  for (; tried <= numbers.last - numbers.first; ++tried) {
    const bool falls = tried <= below;
    const std::uint32_t number = falls ? numbers.first + below - tried : numbers.first + tried;
    const IpAddress address = host_at(subnet.network, number);
    if (is_in_full_block(address)) {
      const std::uint32_t at = number % kBlockSize;
      tried += falls ? std::min(at, below - tried) : kBlockSize - 1 - at;
      continue;
    }
    know(address);
    if (!holders_.contains(address)) return address;
  }
  bool passed_over = false;  // blocks that were said to be full, perhaps wrongly
  for (auto& [block, full] : full_) passed_over = std::exchange(full, false) || passed_over;
  if (!passed_over) return std::nullopt;
  tried = 0;
  return find_free(subnet);
}

bool AddressBook::is_taken_up(const IpAddress& block) const {
  const auto first = holders_.lower_bound(block), end = holders_.upper_bound(host_at(block, kBlockSize - 1));
  return std::distance(first, end) == kBlockSize;
}

// The addresses of a block are taken from the highest to the lowest.
std::string AddressBook::take_free(const Subnet& subnet) {
  const auto address = find_free(subnet);
  if (!address) return {};
  holders_[*address];
  if (has_index() && *address == block_of(*address) && is_taken_up(*address)) set_full(tx_, *address);
  return ip_text(*address);
}

// ---- of a cluster that is being created -----------------------------------------------------------------------------

Foreseen foreseen_addresses(const Plan& plan) {
  Foreseen foreseen{{}, {std::string(kComputerRows)}};
  std::set<IpAddress> blocks;
  for (const Plan::Network& network : plan.networks) {
    const auto ip = parse_ip(network.address);
    if (ip) blocks.insert(block_of(host_at(*ip, std::min(host_numbers(*ip, network.prefix).last, kHighest))));
  }
  for (const IpAddress& block : blocks) foresee_holders(foreseen, block);
  return foreseen;
}

PlannedAddresses plan_addresses(Transaction& tx, const Plan& plan) {
  AddressBook book(tx);
  for (const Address& address : plan.addresses)
    if (!address.dhcp) book.add(address.text, {plan.cluster_id, {}, {}});
  reserve_described_addresses(tx, book);
  const auto take = [&](const std::string& network, std::uint32_t prefix) {
    const auto ip = parse_ip(network);
    return ip ? book.take_free({*ip, prefix}) : std::string();
  };
  PlannedAddresses planned;
  for (const Address& address : plan.addresses)
    planned.leases.push_back(address.dhcp && !plan.is_real ? take(address.network, address.prefix) : std::string());
  for (std::size_t node = 0; node < plan.nodes.size(); ++node)
    for (const Plan::Network& network : plan.networks) {
      const PlannedAdapter* const adapter = plan.adapters.empty() ? nullptr : &plan.adapters[planned.interfaces.size()];
      const bool is_decided = adapter && (adapter->name.empty() || !adapter->address.empty());
      planned.interfaces.push_back(is_decided ? adapter->address : take(network.address, network.prefix));
    }
  return planned;
}

// ---- of clusters that are there -------------------------------------------------------------------------------------

Result<std::optional<AddressHolder>> find_holder(Context context, const IpAddress& address) {
  std::optional<AddressHolder> found;
  const Status read = inspect(context, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
    found.reset();
    AddressBook book(tx);
    for (const AddressHolder& holder : book.holders(address)) {
      const auto cluster = tx.read(keys::cluster(holder.cluster_id));
      if (!cluster || !is_seen(*cluster)) continue;
      const AddressUse use = address_use(tx, holder, address);
      if (use == AddressUse::Outdated) continue;
      const bool answers = use != AddressUse::AfterRestart && has_online(tx, holder);
      if (!found || answers) found = holder;
      if (answers) break;
    }
    return {};
  });
  if (!read) return read.error();
  return found;
}

void give_addresses(Transaction& tx, const std::string& cluster_id) {
  AddressBook book(tx);
  reserve_described_addresses(tx, book);
  auto interfaces = tx.list(keys::reg_objects(cluster_id, ObjectKind::Interface));
  const auto node_of = [](const auto& interface) {
    return stored_number(interface.second.text("Node"));
  };
  std::stable_sort(interfaces.begin(), interfaces.end(),
                   [&](const auto& a, const auto& b) { return node_of(a) < node_of(b); });
  for (auto& [key, interface] : interfaces) {
    if (has_address(interface)) continue;
    const auto network = tx.read(keys::reg_object(cluster_id, ObjectKind::Network, interface.text("Network")));
    const auto subnet = network ? subnet_of(*network) : std::nullopt;
    const std::string address = subnet ? book.take_free(*subnet) : std::string();
    const auto node = tx.read(keys::reg_object(cluster_id, ObjectKind::Node, interface.text("Node")));
    auto host = node ? tx.read(keys::host(node->text("NodeName"))) : std::nullopt;
    if (!host || host->text(value::kCluster) != cluster_id || (address.empty() && was_given_addresses(interface)))
      continue;
    set_address(interface, address);
    tx.write(key, interface);
    if (address.empty()) continue;
    auto addresses = host->list(value::kAddresses);
    addresses.push_back(address);
    host->set_list(value::kAddresses, addresses);
    tx.write(keys::host(node->text("NodeName")), *host);
    set_addresses(tx, {cluster_id, host->name, {}}, addresses);
  }
}

}  // namespace clus::model
