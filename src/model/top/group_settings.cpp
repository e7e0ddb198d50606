#include "model/top/group_settings.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "model/catalog/private_properties.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/properties/present_values.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

class SettingsReader {
 public:
  SettingsReader(Transaction& tx, const std::string& cluster_id)
      : tx_(tx),
        cluster_id_(cluster_id),
        present_(tx, tx.context(), cluster_id),
        of_groups_(tx, cluster_id, kGroupDependencies),
        of_resources_(tx, cluster_id, kResourceDependencies) {
    for (const std::string& prefix :
         {keys::run_groups(cluster_id), keys::run_resources(cluster_id),
          keys::reg_values(cluster_id, kGroupDependencies), keys::reg_values(cluster_id, kResourceDependencies)})
      tx.foresee_all(prefix);
    for (const ObjectKind kind : {ObjectKind::Group, ObjectKind::Resource}) {
      const std::string below = keys::reg_below_objects(cluster_id, kind);
      tx.foresee_all(keys::reg_objects(cluster_id, kind));
      tx.foresee_all(below);
      std::ranges::move(tx.first_keys(below, store::prefix_end(below), 0), std::back_inserter(keys_));
    }
    std::ranges::sort(keys_);
    for (const auto& [key, node] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Node)))
      nodes_[node.name] = node.text("NodeName");
  }

  GroupSettings group(const Record& key) {
    GroupSettings told{object(ObjectKind::Group, key, "PreferredOwners")};
    told.type = number_of(key, ObjectKind::Group, "GroupType");
    told.has_providers = !of_groups_.of(told.id).empty();
    if (const auto row = tx_.read(keys::run_group(cluster_id_, told.id)))
      told.owner = name_of_node(std::to_string(row->number(value::kOwner)));
    for (const std::string& id : key.list("Contains"))
      if (const auto each = tx_.read(keys::reg_resource(cluster_id_, id))) told.resources.push_back(resource(*each));
    return told;
  }

 private:
  ResourceSettings resource(const Record& key) {
    ResourceSettings told{object(ObjectKind::Resource, key, "PossibleOwners")};
    told.type = key.text("Type");
    told.state = resource_state(tx_.read(keys::run_resource(cluster_id_, told.id)).value_or(Record{}));
    told.dependencies = format_dependency(of_resources_.of(told.id));
    return told;
  }

  ObjectSettings object(ObjectKind kind, const Record& key, const char* owners) {
    ObjectSettings told{key.name, key.text("Name")};
    auto stored = properties_in_list(kind, false);
    std::erase_if(stored, [&](const Property* each) { return !key.find(value_name(*each)); });
    told.common = read_common(present_, {kind, told.id}, key, stored);
    told.own = read_private_without_defaults(tx_, cluster_id_, {kind, told.id}, key);
    for (const std::string& number : key.list(owners))
      if (std::string name = name_of_node(number); !name.empty()) told.owners.push_back(std::move(name));
    const std::string parameters = parameters_path(kind, told.id);
    const std::size_t usual = std::ranges::binary_search(keys_, keys::reg(cluster_id_, parameters)) ? 1 : 0;
    told.has_keys = count_subkeys(object_path(kind, told.id)) > usual || count_subkeys(parameters) > 0;
    return told;
  }

  std::size_t count_subkeys(const std::string& path) const {
    const std::string prefix = keys::reg_children(cluster_id_, path);
    const auto first = std::ranges::lower_bound(keys_, prefix);
    const auto is_beyond = [&](const std::string& key) { return !key.starts_with(prefix); };
    return static_cast<std::size_t>(std::find_if(first, keys_.end(), is_beyond) - first);
  }

  std::string name_of_node(const std::string& number) const {
    const auto found = nodes_.find(number);
    return found == nodes_.end() ? std::string() : found->second;
  }

  Transaction& tx_;
  const std::string& cluster_id_;
  PresentValues present_;
  const DependencyGraph of_groups_, of_resources_;
  std::vector<std::string> keys_;             // sorted store keys of all registry subkeys of groups and resources
  std::map<std::string, std::string> nodes_;  // node number -> node name
};

}  // namespace

Result<std::vector<GroupSettings>> read_group_settings(Context context, const std::string& cluster_id) {
  return look<std::vector<GroupSettings>>(context, cluster_id, [&](Transaction& tx) {
    SettingsReader reader(tx, cluster_id);
    std::vector<GroupSettings> groups;
    for (const auto& [key, group] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Group)))
      groups.push_back(reader.group(group));
    return groups;
  });
}

}  // namespace clus::model
