#include "model/state/addresses/address_index.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/contains.hpp"
#include "base/format.hpp"
#include "base/numbers.hpp"
#include "model/ground/keys.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/identity.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// An index row covers one block of 256 addresses in one cluster, and has these two lists. The entry "fe N1" in Nodes
// means that node N1 has the address whose last byte is 0xfe.
constexpr char kNodes[] = "Nodes", kResources[] = "Resources";
constexpr std::size_t kIdAt = 3;

constexpr char kBlocks[] = "Blocks";  // value that lists the 256-address blocks in which a cluster has addresses

std::uint8_t byte_in(std::string_view hex) { return read_number<std::uint8_t>(hex.substr(0, 2), 16).value_or(0); }

std::size_t last_byte(const IpAddress& address) { return address.bits() / 8 - 1; }

// Returns the name of an address's block in store keys: all bytes but the last, in hexadecimal.
std::string block_name(const IpAddress& address) {
  return to_hex(bytes_in(address.bytes).substr(0, last_byte(address)));
}

std::string entry(const IpAddress& address, const std::string& id) {
  return hex_digits(address.bytes[last_byte(address)], 2) + ' ' + id;
}

// Builds the rows of the IP address index from the nodes and resources that have each address. Returns them by store
// key.
std::map<std::string, Record> rows_for(const AddressHolders& holders) {
  struct Entries {
    std::vector<std::string> nodes, resources;
  };
  std::map<std::string, std::map<std::string, Entries>> clusters;  // by cluster id, then by block name
  for (const auto& [address, all] : holders) {
    const std::string block = block_name(address);
    for (const AddressHolder& holder : all) {
      Entries& entries = clusters[holder.cluster_id][block];
      if (holder.node.empty())
        entries.resources.push_back(entry(address, holder.resource_id));
      else
        entries.nodes.push_back(entry(address, holder.node));
    }
  }
  std::map<std::string, Record> rows;
  for (const auto& [cluster_id, blocks] : clusters) {
    std::vector<std::string> names;
    for (const auto& [block, entries] : blocks) {
      Record& row = rows[keys::addresses(block, cluster_id)];
      if (!entries.nodes.empty()) row.set_list(kNodes, entries.nodes);
      if (!entries.resources.empty()) row.set_list(kResources, entries.resources);
      names.push_back(block);
    }
    rows[keys::address_blocks(cluster_id)].set_list(kBlocks, names);
  }
  return rows;
}

// Returns a resource's configured IP address and, if different, the address with which it is still online.
std::vector<std::string> addresses_of(Transaction& tx, const std::string& cluster_id, const std::string& id) {
  std::vector all{tx.read(keys::reg_parameters(cluster_id, id)).value_or(Record{}).text("Address")};
  std::string running = running_parameters(tx, cluster_id, id).text("Address");
  if (parse_ip(running) != parse_ip(all.front())) all.push_back(std::move(running));
  return all;
}

void read_resources(Transaction& tx, const std::string& cluster_id, AddressHolders& found) {
  std::vector<std::string> ids, rows;
  for (const auto& [key, resource] : address_resources(tx, cluster_id)) {
    ids.push_back(resource.name);
    rows.push_back(keys::reg_parameters(cluster_id, resource.name));
    rows.push_back(keys::run_resource(cluster_id, resource.name));
  }
  tx.foresee(rows);
  for (const std::string& id : ids)
    for (const std::string& text : addresses_of(tx, cluster_id, id))
      if (const auto address = parse_ip(text)) found[*address].push_back({cluster_id, {}, id});
}

}  // namespace

Rows address_resources(Transaction& tx, const std::string& cluster_id) {
  return resources_of_types(tx, cluster_id, {kIpv4Type, kIpv6Type});
}

AddressHolders read_all_holders(Transaction& tx) {
  AddressHolders found;
  for (const auto& [key, host] : tx.list(std::string(keys::kHosts)))
    for (const std::string& text : host.list(value::kAddresses))
      if (const auto address = parse_ip(text)) found[*address].push_back({host.text(value::kCluster), host.name, {}});
  for (const auto& [key, cluster] : tx.list(std::string(keys::kClusters)))
    if (is_seen(cluster)) read_resources(tx, key.substr(keys::kClusters.size()), found);
  return found;
}

IpAddress block_of(const IpAddress& address) { return network_of(address, address.bits() - 8); }

AddressHolders read_holders(Transaction& tx, const IpAddress& block) {
  AddressHolders found;
  const auto at = [&](const std::string& entry) -> std::vector<AddressHolder>& {
    IpAddress address = block;
    address.bytes[last_byte(block)] = byte_in(entry);
    return found[address];
  };
  const std::string prefix = keys::addresses(block_name(block));
  for (const auto& [key, row] : tx.list(prefix)) {
    const std::string cluster_id = key.substr(prefix.size());
    for (const std::string& each : row.list(kNodes)) at(each).push_back({cluster_id, each.substr(kIdAt), {}});
    for (const std::string& each : row.list(kResources)) at(each).push_back({cluster_id, {}, each.substr(kIdAt)});
  }
  return found;
}

void foresee_holders(Foreseen& foreseen, const IpAddress& block) {
  foreseen.keys.push_back(keys::full_addresses(block_name(block)));
  foreseen.prefixes.push_back(keys::addresses(block_name(block)));
}

void write_holders(Transaction& tx, const AddressHolders& holders) {
  for (const auto& [key, row] : rows_for(holders)) tx.write(key, row);
}

namespace {

// Returns the global sequence key and that of each cluster, which an index rebuild must guard. Returns nothing while a
// cluster is being created, because some of its addresses exist only in the index, and a rebuild would lose them.
std::optional<std::vector<std::string>> all_scopes(Transaction& tx) {
  std::vector<std::string> scopes{std::string(keys::kSeq)};
  for (const auto& [key, cluster] : tx.list(std::string(keys::kClusters))) {
    const Stage stage = stage_of(cluster);
    if (stage == Stage::Reserved || stage == Stage::Formed) return std::nullopt;
    scopes.push_back(keys::seq(key.substr(keys::kClusters.size())));
  }
  return scopes;
}

}  // namespace

void make_address_index(Context context) {
  constexpr std::size_t kMostScopes = 4'000;  // the most clusters that one rebuild transaction can guard
  constexpr int kTries = 3;
  std::optional<std::vector<std::string>> scopes;
  const Status looked = inspect(context, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
    scopes = has_address_index(tx) ? std::nullopt : all_scopes(tx);
    return {};
  });
  if (!looked || !scopes || scopes->size() > kMostScopes) return;
  int tries = 0;
  (void)run(context, *scopes, [&](Transaction& tx) -> Status {
    if (++tries > kTries || has_address_index(tx) || all_scopes(tx) != scopes) return {};
    const auto rows = rows_for(read_all_holders(tx));
    for (const auto& [key, row] : tx.list(std::string(keys::kAddresses)))
      if (!rows.contains(key)) tx.erase_ahead(key);
    for (const auto& [key, row] : rows) tx.write_ahead(key, row);
    tx.has_rebuilt_indexes(std::string(keys::kSeq));
    return {};
  });
}

bool is_full(Transaction& tx, const IpAddress& block) { return tx.exists(keys::full_addresses(block_name(block))); }

void set_full(Transaction& tx, const IpAddress& block) { tx.write(keys::full_addresses(block_name(block)), Record{}); }

namespace {

void set_not_full(Transaction& tx, const std::string& block) {
  if (const std::string key = keys::full_addresses(block); tx.exists(key)) tx.erase(key);
}

}  // namespace

void set_addresses(Transaction& tx, const AddressHolder& holder, const std::vector<std::string>& addresses) {
  const char* const kind = holder.node.empty() ? kResources : kNodes;
  const std::string& id = holder.node.empty() ? holder.resource_id : holder.node;
  const std::string blocks_at = keys::address_blocks(holder.cluster_id);
  Record all = tx.read(blocks_at).value_or(Record{});
  const std::vector<std::string> before = all.list(kBlocks);
  std::vector<std::string> blocks = before, kept;
  std::map<std::string, std::vector<std::string>> wanted;
  for (const std::string& text : addresses) {
    const auto address = parse_ip(text);
    if (!address) continue;
    const std::string block = block_name(*address);
    wanted[block].push_back(entry(*address, id));
    if (!contains(blocks, block)) blocks.push_back(block);
  }
  std::vector<std::string> read;
  for (const std::string& block : blocks) read.push_back(keys::addresses(block, holder.cluster_id));
  tx.foresee(read);
  for (const std::string& block : blocks) {
    const std::string key = keys::addresses(block, holder.cluster_id);
    const Record old = tx.read(key).value_or(Record{});
    auto entries = old.list(kind);
    if (std::erase_if(entries, [&](const std::string& each) { return each.substr(kIdAt) == id; }) > 0)
      set_not_full(tx, block);
    entries.insert(entries.end(), wanted[block].begin(), wanted[block].end());
    Record row = old;
    row.remove(kind);
    if (!entries.empty()) row.set_list(kind, entries);
    if (row.values.empty())
      tx.erase(key);
    else
      kept.push_back(block);
    if (!row.values.empty() && !(row == old)) tx.write(key, row);
  }
  if (kept == before) return;
  all.set_list(kBlocks, kept);
  tx.write(blocks_at, all);
}

void follow_address(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const auto resource = tx.read(keys::reg_resource(cluster_id, resource_id));
  if (!resource) return;
  if (!is_address_type(resource->text("Type"))) return set_addresses(tx, {cluster_id, {}, resource_id}, {});
  set_addresses(tx, {cluster_id, {}, resource_id}, addresses_of(tx, cluster_id, resource_id));
}

void forget_addresses(Transaction& tx, const std::string& cluster_id) {
  const auto all = tx.read(keys::address_blocks(cluster_id));
  if (!all) return;
  for (const std::string& block : all->list(kBlocks)) {
    tx.erase(keys::addresses(block, cluster_id));
    set_not_full(tx, block);
  }
  tx.erase(keys::address_blocks(cluster_id));
}

}  // namespace clus::model
