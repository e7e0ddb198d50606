#include "model/hosting/effects.hpp"

#include <algorithm>
#include <iterator>

#include "model/hosting/hosting.hpp"
#include "model/hosting/network_changes.hpp"
#include "model/hosting/voters.hpp"
#include "model/keys.hpp"
#include "model/state/addresses/address_index.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::model {
namespace {

// Values that tell on which nodes groups run apart or together.
constexpr std::string_view kPlacing[] = {"AntiAffinityClassNames", "ClusterEnforcedAntiAffinity", "FaultDomain",
                                         "FaultDomainId"};

// Of groups and resources: nothing goes by them.
constexpr std::string_view kWords[] = {"Name", "Description"};

template <class Names>
bool is_one_of(const Names& names, std::string_view value) {
  return std::any_of(std::begin(names), std::end(names), [&](std::string_view name) { return same_name(name, value); });
}

// The first name of a path, which is cut off.
std::string_view take_first(std::string_view& path) {
  const auto cut = path.find('\\');
  const std::string_view first = path.substr(0, cut);
  path.remove_prefix(cut == std::string_view::npos ? path.size() : cut + 1);
  return first;
}

}  // namespace

void Effects::note(std::string_view path, std::string_view value) {
  votes_ = votes_ || decides_votes(path, value);
  std::string_view rest = path;
  const std::string_view holder = take_first(rest), id = take_first(rest);
  if (same_name(holder, kResourceDependencies)) resources_.emplace(value);
  if (same_name(holder, kGroupDependencies) || same_name(holder, holder_name(ObjectKind::GroupSet)) ||
      same_name(holder, holder_name(ObjectKind::AffinityRule)))
    others_ = true;
  if (rest.empty() && is_one_of(kPlacing, value)) others_ = true;
  if (same_name(holder, holder_name(ObjectKind::Network)) && rest.empty() && same_name(value, "Role")) roles_ = true;
  if (id.empty() || is_one_of(kWords, value)) return;
  if (same_name(holder, holder_name(ObjectKind::Group)) && rest.empty()) groups_.emplace(id);
  if (!same_name(holder, holder_name(ObjectKind::Resource)) || !(rest.empty() || same_name(rest, "Parameters"))) return;
  resources_.emplace(id);
  if (!rest.empty() && same_name(value, kMaintenanceMode)) maintained_.emplace(id);
  if (same_name(value, rest.empty() ? "Type" : "Address")) addressed_.emplace(id);
}

void Effects::take(Transaction& tx, Context context, const std::string& cluster_id) const {
  if (votes_) votes_are_changed(tx, context, cluster_id);
  if (roles_) networks_are_changed(tx, context, cluster_id);
  if (!others_ && groups_.empty() && resources_.empty()) return;
  Hosting hosting(tx, context, cluster_id);
  for (const std::string& group : groups_)
    if (const auto key = tx.read(keys::reg_group(cluster_id, group))) hosting.put_on_agenda(key->name);
  for (const std::string& resource : resources_) {
    const auto key = tx.read(keys::reg_resource(cluster_id, resource));
    if (!key) continue;
    if (addressed_.contains(resource)) follow_address(tx, cluster_id, key->name);
    if (maintained_.contains(resource)) begin_maintenance(tx, cluster_id, key->name);
    hosting.put_group_of_on_agenda(key->name);
  }
  if (others_) hosting.put_waiting_on_agenda();
}

}  // namespace clus::model
