#include "model/top/describe.hpp"

#include <map>

#include "model/ground/keys.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "model/ground/look.hpp"
#include "model/catalog/names.hpp"
#include "model/properties/present_values.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/releases.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/real_rows.hpp"

namespace clus::model {
namespace {

using Names = std::map<std::string, std::string>;   // by id

Names names_of(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const char* value) {
  Names names;
  for (const auto& [key, record] : tx.list(keys::reg_objects(cluster_id, kind))) names[record.name] = record.text(value);
  return names;
}

bool means_all(const std::vector<std::string>& names) { return names.size() == 1 && names.front() == "*"; }

// A name counts in either list. Only "*" tells writable and read-only properties apart.
std::vector<const Property*> properties_called(ObjectKind kind, const std::vector<std::string>& names, bool read_only) {
  if (means_all(names)) {
    auto all = properties_in_list(kind, read_only);
    std::erase_if(all, [](const Property* each) { return !is_listed(*each, Record{}); });
    return all;
  }
  std::vector<const Property*> found;
  for (const std::string& name : names)
    if (const Property* property = find_property(common_properties(kind), name)) found.push_back(property);
  return found;
}

template <class Fill>
Result<std::vector<Described>> describe(Context context, const std::string& cluster_id, ObjectKind kind,
                                        const Wanted& wanted, Fill&& fill) {
  const auto settable = properties_called(kind, wanted.properties, false), fixed = properties_called(kind, wanted.read_only, true);
  std::vector<Described> all;
  const Status done = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    all.clear();
    tx.foresee_all(keys::run_resources(cluster_id));
    PresentValues present(tx, context, cluster_id);
    const auto fill_one = fill(tx);
    for (const auto& [key, record] : tx.list(keys::reg_objects(cluster_id, kind))) {
      Described& one = all.emplace_back();
      one.id = record.name;
      one.name = record.text("Name");
      one.properties = read_common(present, {kind, one.id}, record, settable);
      one.read_only = read_common(present, {kind, one.id}, record, fixed);
      fill_one(one, record);
    }
    return {};
  });
  if (!done) return done.error();
  sort_by_name(all);
  return all;
}

}  // namespace

Result<std::vector<Described>> describe_groups(Context context, const std::string& cluster_id, const Wanted& wanted) {
  for (const auto* names : {&wanted.properties, &wanted.read_only})
    for (const std::string& name : *names)
      if (!means_all(*names) && !find_property(common_properties(ObjectKind::Group), name)) return Error::InvalidParameter;
  return describe(context, cluster_id, ObjectKind::Group, wanted, [&](Transaction& tx) {
    tx.foresee_all(keys::run_groups(cluster_id));
    return [&, nodes = names_of(tx, cluster_id, ObjectKind::Node, "NodeName")](Described& one, const Record& key) {
      const std::uint32_t type = key.number("GroupType");
      one.core = type == kGroupTypeCore || type == kGroupTypeStorage;
      one.state = group_state(tx, cluster_id, key);
      const auto row = tx.read(keys::run_group(cluster_id, one.id));
      const auto owner = row ? nodes.find(std::to_string(row->number(value::kOwner))) : nodes.end();
      if (owner != nodes.end()) one.owner = owner->second;
    };
  });
}

Result<std::vector<Described>> describe_resources(Context context, const std::string& cluster_id, const Wanted& wanted) {
  return describe(context, cluster_id, ObjectKind::Resource, wanted, [&](Transaction& tx) {
    return [&, groups = names_of(tx, cluster_id, ObjectKind::Group, "Name")](Described& one, const Record& key) {
      one.type = key.text("Type");
      const auto row = tx.read(keys::run_resource(cluster_id, one.id));
      if (!row) return;
      one.is_real = is_real_resource(*row) || represents_voter(tx, cluster_id, one.id);
      one.group_id = row->text(value::kGroup);
      const auto group = groups.find(one.group_id);
      if (group != groups.end()) one.group = group->second;
    };
  });
}

Result<bool> is_real_resource(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return look<bool>(context, cluster_id, [&](Transaction& tx) -> Result<bool> {
    const auto row = tx.read(keys::run_resource(cluster_id, resource_id));
    if (!row) return refusal::kResourceGone;
    return is_real_resource(*row) || represents_voter(tx, cluster_id, resource_id);
  });
}

}  // namespace clus::model
