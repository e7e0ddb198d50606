// Control codes of properties.
#include <algorithm>

#include "api/security/access_list.hpp"
#include "api/control/answers.hpp"
#include "api/security/security_descriptor.hpp"
#include "model/properties/property_list.hpp"
#include "model/state/nodes/releases.hpp"
#include "model/catalog/private_properties.hpp"

namespace clus::api {
namespace {

using Properties = std::span<const model::Property>;

// Who may do what, also while nobody has said so.
void add_descriptors(std::vector<model::ListedProperty>& cluster) {
  for (model::ListedProperty& each : cluster) {
    if (!each.values.front().data.empty()) continue;
    if (model::same_name(each.name, "Security Descriptor")) each.values.front().data = descriptor_of_cluster();
    if (model::same_name(each.name, "SharedVolumeSecurityDescriptor")) each.values.front().data = descriptor_of_volumes();
  }
}

Bytes list_of(const Request& request, const model::Selection& selection) {
  auto found = model::read_properties(request.context(), request.cluster_id(), request.target.object, selection);
  if (found && selection.common && request.target.object.kind == model::ObjectKind::Cluster) add_descriptors(*found);
  return found ? Bytes(model::write_property_list(*found)) : found.error();
}

Bytes names_of(const Request& request, const model::Selection& selection) {
  const auto found = model::read_properties(request.context(), request.cluster_id(), request.target.object, selection);
  if (!found) return found.error();
  std::vector<std::string> names;
  for (const auto& property : *found) names.push_back(property.name);
  return text_list(names);
}

// As MS-CMRP 3.1.4.3.1.14 has them: the value of each property is the number of its format.
std::string list_formats(Properties properties, bool settable_alone = false) {
  std::vector<model::ListedProperty> list;
  for (const model::Property& each : properties)
    if (each.writable || !settable_alone)
      list.push_back({each.name, {{model::syntax::kWord, model::number_bytes(static_cast<std::uint32_t>(each.format)).substr(0, 2)}}});
  return model::write_property_list(list);
}

Bytes formats_of(const Request& request, bool common, bool settable_alone = false) {
  const auto known = model::known_properties(request.context(), request.cluster_id(), request.target.object, common);
  return known ? Bytes(list_formats(*known, settable_alone)) : known.error();
}

// What would protect something has to say how.
bool is_broken_descriptor(const model::ListedProperty& property) {
  if (!model::same_name(property.name, "Security Descriptor") && !model::same_name(property.name, "SharedVolumeSecurityDescriptor"))
    return false;
  return std::any_of(property.values.begin(), property.values.end(),
                     [](const model::ListedValue& value) { return !value.data.empty() && !is_descriptor(value.data); });
}

enum class Do { Set, Check };

Bytes take_list(const Request& request, bool common, Do what) {
  const auto list = model::read_property_list(request.input);
  if (!list) return list.error();
  if (std::any_of(list->begin(), list->end(), is_broken_descriptor)) return Error::InvalidData;
  const auto take = [&] {
    return model::set_properties(request.context(), request.cluster_id(), request.target.object, common, *list, what == Do::Check);
  };
  if (const Status taken = take(); taken.error() != Error::ClusterNameExists) return done(taken);
  request.target.cluster.engine->recover();   // a creation whose caller has died may hold the name
  return done(take());
}

}  // namespace

Bytes common_names(const Request& request) { return names_of(request, {true, false}); }
Bytes common_list(const Request& request) { return list_of(request, {true, false}); }
Bytes fixed_common_list(const Request& request) { return list_of(request, {true, true}); }
Bytes set_common(const Request& request) { return take_list(request, true, Do::Set); }
Bytes check_common(const Request& request) { return take_list(request, true, Do::Check); }
Bytes common_formats(const Request& request) { return formats_of(request, true); }
Bytes settable_common_formats(const Request& request) { return formats_of(request, true, true); }

Bytes private_names(const Request& request) { return names_of(request, {false, false}); }
Bytes private_list(const Request& request) { return list_of(request, {false, false}); }
Bytes set_private(const Request& request) { return take_list(request, false, Do::Set); }
Bytes check_private(const Request& request) { return take_list(request, false, Do::Check); }
Bytes private_formats(const Request& request) { return formats_of(request, false); }

// Other objects than resources and their types cannot have any. They answer with the count alone (MS-CMRP 3.1.4.3.3.13).
Bytes fixed_private_list(const Request& request) {
  const model::ObjectKind kind = request.target.object.kind;
  if (kind == model::ObjectKind::Resource || kind == model::ObjectKind::ResourceType) return list_of(request, {false, true});
  const auto key = request.key();
  return key ? Bytes(model::number_bytes(0)) : key.error();
}

Bytes common_formats_of_resources(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  std::vector<model::Property> listed;
  for (const model::Property& each : model::common_properties(model::ObjectKind::Resource))
    if (model::is_listed(each, {})) listed.push_back(each);
  return list_formats(listed);
}
Bytes private_formats_of_resources(const Request& request) {
  const auto key = request.key();
  return key ? Bytes(list_formats(model::private_properties(key->name))) : key.error();
}

}  // namespace clus::api
