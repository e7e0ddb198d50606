#include "node/access/real_clusters.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>

#include "base/cause.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/objects.hpp"
#include "store/library_mark.hpp"
#include "store/rules.hpp"

namespace clus::node {
namespace {

namespace keys = model::keys;

constexpr std::string_view kInClusters = "c/";
constexpr std::string_view kNamingACluster[] = {keys::kNames, keys::kHosts, keys::kAttempts};

constexpr char kWhoMayChange[] =
    "only root and the group clusapi may change it. Use sudo, or have root add this user to the group: \"usermod -aG "
    "clusapi USER\", and log in again.";

// Thrown to abort the permission check with an error.
struct Verdict {
  Error error;
};

[[noreturn]] void deny(const std::string& why) { throw Verdict{cause::keep(Error::AccessDenied, why)}; }

template <class T>
T read_or_end(Result<T> read) {
  if (!read) throw Verdict{read.error()};
  return *std::move(read);
}

// Returns the cluster ID at the start of `text`, up to the first slash. IDs are not escaped in keys, so "A/B" would
// address the rows of cluster A.
std::string leading_id(std::string_view text) { return std::string(text.substr(0, text.find('/'))); }

bool meets_prefix(store::Span span, std::string_view prefix) {
  const std::string_view first = std::max(span.key, prefix);
  return span.contains(first) && first.starts_with(prefix);
}

bool is_real_row(std::string_view bytes) { return model::is_real(model::decode(bytes).value_or(model::Record{})); }

bool deletes_key(const std::vector<store::Op>& branch, const std::string& key) {
  return std::ranges::any_of(branch, [&](const store::Op& op) {
    const auto* const erase = std::get_if<store::Delete>(&op);
    return erase != nullptr && store::Span{erase->key, erase->end}.contains(key);
  });
}

class Judgement {
 public:
  // Starts the permission check of one transaction. `is_manager`: the caller is an administrator.
  Judgement(bool is_manager, store::Store& copy) : is_manager_(is_manager), copy_(copy) {}

  // Throws a Verdict if `txn` touches a real cluster that the caller may not change. Otherwise returns guards that fail
  // if a touched row has since become part of a real cluster.
  std::vector<store::Guard> keep_out(const store::Txn& txn) {
    for (const store::Op& op : txn.otherwise) visit(op);
    if (!relied_on_.empty())  // guards cannot protect the `otherwise` branch from a stale replica
      deny("Rows that may come to belong to a real cluster can only be changed in the first branch of a transaction.");
    for (const store::Op& op : txn.then) visit(op);
    std::vector<store::Guard> guards;
    for (const auto& [prefix, rows] : relied_on_) {
      const auto& [first, last] = rows;
      guards.push_back({.key = first,
                        .end = first == last ? std::string() : last + '\0',
                        .cmp = store::Guard::Cmp::Lt,
                        .number = as_of_ + 1});
    }
    return guards;
  }

  // Throws a Verdict if the branch would switch a cluster between real and simulated, which no caller may do.
  void keep_kinds(const std::vector<store::Op>& branch) {
    for (const store::Op& op : branch) {
      if (const auto* const put = std::get_if<store::Put>(&op); put != nullptr && put->key.starts_with(keys::kClusters))
        keep_kind(*put);
      const auto* const erase = std::get_if<store::Delete>(&op);
      if (erase == nullptr || !meets_prefix({erase->key, erase->end}, keys::kClusters)) continue;
      for (const store::Kv& row : real_clusters()) {
        if (store::Span{erase->key, erase->end}.contains(row.key) && !deletes_key(branch, keys::seq(id_of(row.key))))
          deny_other_kind();
      }
    }
  }

 private:
  static std::string id_of(const std::string& cluster_key) { return cluster_key.substr(keys::kClusters.size()); }

  [[noreturn]] static void deny_other_kind() {
    deny("A cluster cannot change between real and simulated. Destroy it, and create another one.");
  }

  [[noreturn]] void refuse(std::string_view cluster_row) const {
    const std::string name = model::decode(cluster_row).value_or(model::Record{}).text(model::value::kName);
    if (!is_manager_) deny("The cluster " + name + " runs real resources, so " + kWhoMayChange);
    throw Verdict{cause::keep(Error::IncompatibleVersions,
                              "The cluster " + name +
                                  " runs real resources, and the library of this program is too old to change it. "
                                  "Use the library that came with clusnode.")};
  }

  std::vector<store::Kv> read(const store::Range& query) {
    store::RangeResult found = read_or_end(copy_.range(query));
    if (as_of_ == 0) as_of_ = found.revision;
    return std::move(found.kvs);
  }

  const std::vector<store::Kv>& real_clusters() {
    if (real_clusters_) return *real_clusters_;
    real_clusters_ = read(store::below(std::string(keys::kClusters)));
    std::erase_if(*real_clusters_, [](const store::Kv& row) { return !is_real_row(row.value); });
    return *real_clusters_;
  }

  // Records that the check depends on `key`. Keys with the same prefix share one range guard, so that a large
  // transaction stays within its limit of operations.
  void rely_on(std::string_view prefix, const std::string& key) {
    auto& [first, last] = relied_on_.try_emplace(prefix, key, key).first->second;
    first = std::min(first, key);
    last = std::max(last, key);
  }

  void keep_kind(const store::Put& put) {
    store::Range others = store::below(keys::all_of_cluster(id_of(put.key)));
    others.limit = 1;
    others.keys_only = others.uncounted = true;
    const store::TxnResult found = read_or_end(copy_.txn({.then = {store::Range{put.key}, others}}));
    const auto& row = std::get<store::RangeResult>(found.responses[0]).kvs;
    if (row.empty() && std::get<store::RangeResult>(found.responses[1]).kvs.empty()) return;
    if (is_real_row(put.value) != (!row.empty() && is_real_row(row.front().value))) deny_other_kind();
  }

  void touch_cluster(std::string_view id_and_more) {
    const std::string id = leading_id(id_and_more);
    if (!touched_.insert(id).second) return;
    const std::vector<store::Kv> row = read({keys::cluster(id)});
    if (row.empty()) return rely_on(keys::kClusters, keys::cluster(id));
    if (is_real_row(row.front().value)) refuse(row.front().value);
  }

  void touch_cluster_in(std::string_view row) {
    if (const auto record = model::decode(row)) touch_cluster(record->text(model::value::kCluster));
  }

  void touch_stored(std::string_view prefix, const std::string& key) {
    for (const store::Kv& row : read({key})) touch_cluster_in(row.value);
    rely_on(prefix, key);
  }

  void touch_key(std::string_view key) {
    for (const std::string_view prefix : {kInClusters, keys::kClusters})
      if (key.starts_with(prefix)) return touch_cluster(key.substr(prefix.size()));
    for (const std::string_view prefix : kNamingACluster)
      if (key.starts_with(prefix)) return touch_stored(prefix, std::string(key));
    if (key.starts_with(keys::kCreateFaults))
      return touch_stored(keys::kNames, std::string(keys::kNames).append(key.substr(keys::kCreateFaults.size())));
    const std::size_t behind_block = key.find('/', keys::kAddresses.size());
    if (key.starts_with(keys::kAddresses) && behind_block != std::string_view::npos)
      touch_cluster(key.substr(behind_block + 1));
  }

  // Checks the permission for a range deletion. A range that spans clusters, which the client library never deletes,
  // needs permission for all clusters.
  void touch_range(store::Span span) {
    if (span.key.starts_with(kInClusters)) {
      const std::string all = keys::all_of_cluster(leading_id(span.key.substr(kInClusters.size())));
      if (span.key.starts_with(all) && !span.unbounded() && span.end <= store::prefix_end(all))
        return touch_key(span.key);
    }
    const auto meets = [&](std::string_view prefix) { return meets_prefix(span, prefix); };
    if (std::ranges::none_of(std::array{kInClusters, keys::kClusters, keys::kAddresses, keys::kCreateFaults}, meets) &&
        std::ranges::none_of(kNamingACluster, meets))
      return;
    if (!real_clusters().empty()) refuse(real_clusters().front().value);
    rely_on(keys::kClusters, std::string(keys::kClusters));
    rely_on(keys::kClusters, store::prefix_end(std::string(keys::kClusters)));
  }

  void touch_by_value(const store::Put& put) {
    const auto is_below = [&](std::string_view prefix) { return put.key.starts_with(prefix); };
    const bool names_cluster = std::ranges::any_of(kNamingACluster, is_below);
    if (names_cluster) touch_cluster_in(put.value);
    if (is_below(keys::kClusters) && is_real_row(put.value)) {
      if (is_manager_) refuse(put.value);
      deny(std::string("The new cluster would run real resources, so ") + kWhoMayChange +
           R"( For a simulated cluster, put "clusnode": {"resources": "simulated"} into the configuration.)");
    }
    if (is_manager_) return;
    if ((names_cluster || is_below(keys::kClusters)) && !model::decode(put.value))
      deny("Real clusters depend on the rows next to " + put.key + ", so it has to be a record.");
    if (is_below(keys::kTurns)) touch_scopes_of_ticket(model::decode(put.value).value_or(model::Record{}));
  }

  void touch_scopes_of_ticket(const model::Record& ticket) {
    for (const model::Value& value : ticket.values) {
      for (const std::string& scope : ticket.list(value.name)) touch_key(scope);
    }
  }

  void visit(const store::Op& op) {
    if (const auto* const put = std::get_if<store::Put>(&op)) {
      touch_key(put->key);
      touch_by_value(*put);
    } else if (const auto* const erase = std::get_if<store::Delete>(&op)) {
      if (erase->end.empty())
        touch_key(erase->key);
      else
        touch_range({erase->key, erase->end});
    }
  }

  const bool is_manager_;
  store::Store& copy_;
  store::Revision as_of_ = 0;  // the replica's revision at the first read; the guards fail on later changes
  std::set<std::string> touched_;
  std::optional<std::vector<store::Kv>> real_clusters_;
  // For each key prefix, the first and last key that the permission check depends on.
  std::map<std::string_view, std::pair<std::string, std::string>> relied_on_;
};

}  // namespace

Result<std::vector<store::Guard>> check_real_clusters(Role role, const store::Txn& txn, store::Store& copy) {
  const bool is_manager = role == Role::Administrator;
  try {
    Judgement judgement(is_manager, copy);
    std::vector<store::Guard> guards;
    if (!is_manager || !store::has_library_mark(txn)) guards = judgement.keep_out(txn);
    judgement.keep_kinds(txn.then);
    judgement.keep_kinds(txn.otherwise);
    return guards;
  } catch (const Verdict& verdict) {
    return verdict.error;
  }
}

}  // namespace clus::node
