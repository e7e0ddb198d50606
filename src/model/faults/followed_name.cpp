#include "model/faults/followed_name.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/keys.hpp"
#include "model/state/cluster.hpp"
#include "model/state/faults/stored_faults.hpp"

namespace clus::model {
namespace {

// Returns the store key for the name of the cluster that a test fixture uses. It borrows the fault list key of the
// impossible cluster name "*", whose list is empty.
std::string followed_name_key() { return keys::faults_of_create("*"); }

Status replace_followed_name(Context context, const std::string& name) {
  return run(context, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
    if (const auto earlier = tx.read(followed_name_key())) {
      auto all = StoredFaults::of_create(tx, earlier->name).remove([](const faults::Fault&) { return true; });
      StoredFaults own = StoredFaults::of_create(tx, name);
      all.insert(all.end(), own.all().begin(), own.all().end());
      std::ranges::sort(all, {}, &faults::Fault::number);
      if (!all.empty()) own.replace(std::move(all));
    }
    tx.write(followed_name_key(), Record{name, {}});
    return {};
  });
}

}  // namespace

Result<std::string> followed_name(Context context) {
  if (context.store.is_replicated()) return std::string();  // test fixtures never run against real machines
  const auto found = context.store.range({followed_name_key(), "", 1});
  if (!found) return found.error();
  return found->kvs.empty() ? std::string() : decode(found->kvs.front().value).value_or(Record{}).name;
}

Result<std::string> follow_cluster(Context context, const std::string& default_name) {
  auto followed = followed_name(context);
  if (!followed) return followed;
  if (followed->empty()) {
    if (const Status begun = replace_followed_name(context, default_name); !begun) return begun.error();
    *followed = default_name;
  }
  const auto names = cluster_names(context);
  if (!names) return names.error();
  for (const std::string& wanted : {default_name, *followed})
    for (const std::string& each : *names)
      if (name_key(each) == name_key(wanted)) return each;
  // No name matches. If only one cluster exists, assume that it is the fixture's cluster, renamed.
  return names->size() == 1 ? names->front() : *followed;
}

Status follow_creation(Context context, const std::string& name) {
  const auto followed = followed_name(context);
  if (!followed) cause::forget();
  if (std::string why;
      !followed || followed->empty() || name_key(*followed) == name_key(name) || !check_name(name, why))
    return {};
  const auto clusters = list_clusters(context);
  if (!clusters) return clusters.error();
  return clusters->empty() ? replace_followed_name(context, name) : Status();
}

}  // namespace clus::model
