#include "setup/scenario_names.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "base/cause.hpp"
#include "base/log.hpp"
#include "base/text.hpp"
#include "config/nearest.hpp"
#include "config/scenario_tag.hpp"
#include "model/catalog/names.hpp"
#include "model/catalog/plan.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/group_simulation.hpp"
#include "model/state/standing.hpp"

namespace clus::setup {
namespace {

constexpr std::int64_t kWaitForHistory_ms = 250;

// Collects the node and resource names that occur in rows of the store.
class SeenNames {
 public:
  // Records a cluster's row, and returns the key prefix of the cluster's resources. Returns an empty string for other
  // rows.
  std::string see_cluster(const store::Kv& row) {
    if (!row.key.starts_with(model::keys::kClusters)) return {};
    const auto cluster = model::decode(row.value);
    has_cluster_ = has_cluster_ || (cluster && model::stage_of(*cluster) == model::Stage::Complete);
    const std::string id = row.key.substr(model::keys::kClusters.size());
    return *clusters_.insert(model::keys::reg_objects(id, model::ObjectKind::Resource)).first;
  }

  // Records the name in the row of a node, or of a resource whose cluster see_cluster() has recorded. Ignores other
  // rows.
  void see(const store::Kv& row) {
    if (row.key.starts_with(model::keys::kHosts) || row.key.starts_with(model::keys::kAskedNodes)) {
      if (const auto host = model::decode(row.value)) nodes_.emplace(model::name_key(host->name), host->name);
      return;
    }
    const auto next = clusters_.upper_bound(row.key);
    if (next == clusters_.begin() || !row.key.starts_with(*std::prev(next))) return;
    if (const auto resource = model::decode(row.value))
      resources_.emplace(fold_case(resource->text("Name")), resource->text("Name"));
  }

  bool has(const config::Mention& mention) const {
    if (mention.is_of_node) return nodes_.contains(model::name_key(mention.name));
    return resources_.contains(fold_case(mention.name));
  }

  bool can_judge(const config::Mention& mention) const { return mention.is_of_node ? !nodes_.empty() : has_cluster_; }

  std::string nearest_to(const config::Mention& mention) const {
    std::vector<std::string_view> known;
    for (const auto& [key, name] : mention.is_of_node ? nodes_ : resources_) known.push_back(name);
    return std::string(config::nearest(mention.is_of_node ? first_label(mention.name) : mention.name, known));
  }

 private:
  std::set<std::string> clusters_;                        // the key prefix of each cluster's resources
  std::map<std::string, std::string> nodes_, resources_;  // case-folded name -> original spelling
  bool has_cluster_ = false;
};

Status see_rows_below(store::Store& store, const std::string& prefix, SeenNames& seen) {
  const auto rows = store.range(store::below(prefix));
  if (!rows) return rows.error();
  for (const store::Kv& row : rows->kvs) seen.see(row);
  return {};
}

Result<store::Revision> newest_revision(store::Store& store) {
  const auto found = store.range({std::string(model::keys::kSeq), "", 1, true});
  if (!found) return found.error();
  return found->revision;
}

Status see_present(store::Store& store, SeenNames& seen) {
  const auto clusters = store.range(store::below(std::string(model::keys::kClusters)));
  if (!clusters) return clusters.error();
  for (const store::Kv& row : clusters->kvs)
    if (const Status read = see_rows_below(store, seen.see_cluster(row), seen); !read) return read;
  return see_rows_below(store, std::string(model::keys::kHosts), seen);
}

// Collects the names of deleted and renamed objects from the change log after `since`, as far as the log reaches.
void see_history(store::Store& store, store::Revision since, SeenNames& seen) {
  const auto newest = newest_revision(store);
  if (!newest || *newest <= since) return;
  const auto history = store.watch(std::string(1, '\0'), std::string(1, '\0'), since + 1);
  for (store::Revision at = since; history && at < *newest;) {
    const auto batch = (*history)->next(kWaitForHistory_ms);
    if (!batch) return;
    at = batch->revision;
    for (const store::Event& event : batch->events) (void)seen.see_cluster(event.before.value_or(event.kv));
    for (const store::Event& event : batch->events)
      if (event.before) seen.see(*event.before);
  }
}

std::string line_on_unmatched(const config::Mention& mention, const std::string& nearest) {
  return mention.place + ": \"" + mention.name + "\" has matched no " + (mention.is_of_node ? "node" : "resource") +
         " so far" + (nearest.empty() ? "." : "; did you mean \"" + nearest + "\"?");
}

}  // namespace

std::vector<std::string> unmatched_names(const config::Scenario& scenario, store::Store& store, store::Revision since) {
  std::vector<std::string> lines;
  SeenNames seen;
  const auto is_matched = [&](const config::Mention& mention) { return seen.has(mention); };
  if (scenario.mentions.empty() || !see_present(store, seen) || std::ranges::all_of(scenario.mentions, is_matched))
    return lines;
  see_history(store, since, seen);
  for (const config::Mention& mention : scenario.mentions)
    if (!seen.has(mention) && seen.can_judge(mention))
      lines.push_back(line_on_unmatched(mention, seen.nearest_to(mention)));
  return lines;
}

void note_nodes_asked_for(const config::Scenario& scenario, store::Store& store,
                          const std::vector<std::string>& nodes) {
  std::set<std::string> named;
  for (const config::Mention& mention : scenario.mentions)
    if (mention.is_of_node) named.insert(model::name_key(mention.name));
  if (named.empty()) return;
  store::Txn write{.durable = false}, erase{.durable = false};
  for (const std::string& node : nodes) {
    if (named.erase(model::name_key(node)) == 0) continue;
    const std::string key = std::string(model::keys::kAskedNodes) + model::name_key(node);
    write.then.emplace_back(store::Put{key, model::encode(model::Record{std::string(first_label(node)), {}})});
    erase.then.emplace_back(store::Delete{key, ""});
  }
  const cause::Interlude keeps_the_cause;
  if (!write.then.empty() && store.txn(write)) (void)store.txn(erase);
}

ScenarioNames::ScenarioNames(const config::Scenario& scenario, store::Store& store)
    : scenario_(scenario), store_(store) {
  if (scenario.mentions.empty()) return;
  const cause::Interlude keeps_the_cause;
  if (const auto newest = newest_revision(store)) since_ = *newest;
}

void ScenarioNames::warn_of_unmatched() noexcept {
  const store::Revision since = hand_over();
  if (since == 0 || !log::takes(log::Level::Warning)) return;
  const cause::Interlude keeps_the_cause;
  try {
    for (const std::string& line : unmatched_names(scenario_, store_, since))
      if (log::is_news(line)) log::warning(config::kScenarioLogTag + line);
  } catch (...) {  // a failure to warn must not fail the caller
  }
}

store::Revision ScenarioNames::hand_over() { return std::exchange(since_, 0); }

}  // namespace clus::setup
