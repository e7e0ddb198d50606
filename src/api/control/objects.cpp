// Control codes that tell what an object is.
#include "api/control/answers.hpp"
#include "model/top/history.hpp"
#include "model/ground/look.hpp"
#include "model/properties/property_list.hpp"
#include "model/state/nodes/witness.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::api {
namespace {

using model::ObjectKind;

// Of a resource that of its type; null: nothing is known of it.
Result<const model::StandardType*> type_of(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  return model::find_standard_type(request.target.object.kind == ObjectKind::Resource ? key->text("Type") : key->name);
}

bool has_type(const Request& request) {
  const ObjectKind kind = request.target.object.kind;
  return kind == ObjectKind::Resource || kind == ObjectKind::ResourceType;
}

// The name of the node or network that an interface belongs to.
Bytes name_of_other(const Request& request, const char* reference, ObjectKind kind, const char* value) {
  const auto key = request.key();
  if (!key) return key.error();
  const auto other = request.record(model::keys::reg_object(request.cluster_id(), kind, key->text(reference)));
  if (!other) return other.error();
  return model::text_bytes(*other ? (*other)->text(value) : std::string());
}

}  // namespace

Bytes nothing(const Request& request) {
  const auto key = request.key();
  return key ? Bytes(std::string()) : key.error();
}

Bytes object_name(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  switch (request.target.object.kind) {
    case ObjectKind::Cluster: return model::text_bytes(key->text("ClusterName"));
    case ObjectKind::Node: return model::text_bytes(key->text("NodeName"));
    case ObjectKind::ResourceType: return model::text_bytes(key->name);
    default: return model::text_bytes(key->text("Name"));
  }
}

Bytes object_id(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  return model::text_bytes(request.target.object.kind == ObjectKind::Cluster ? request.cluster_id() : key->name);
}

// A simulated resource goes on as before: nothing loads the file. A host that the caller names is the owner.
Bytes upgrade_dll(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  const auto path = request.text();
  if (!path) return path.error();
  const auto type = request.record(model::keys::reg_object(request.cluster_id(), ObjectKind::ResourceType, key->text("Type")));
  if (!type) return type.error();
  const auto file_of = [](const std::string& whole) { return whole.substr(whole.find_last_of('\\') + 1); };
  const std::string dll = *type ? file_of((*type)->text("DllName")) : std::string();
  if (!model::same_name(file_of(*path), dll)) return Error::InvalidParameter;
  return done(model::record_dll_upgrade(request.context(), request.cluster_id(), request.id()));
}

Bytes type_name(const Request& request) {
  const auto key = request.key();
  return key ? Bytes(model::text_bytes(key->text("Type"))) : key.error();
}

Bytes characteristics(const Request& request) {
  if (!has_type(request)) {
    const auto key = request.key();
    return key ? Bytes(model::number_bytes(CLUS_CHAR_UNKNOWN)) : key.error();
  }
  const auto type = type_of(request);
  if (!type) return type.error();
  return model::number_bytes(*type ? (*type)->characteristics : 0);
}

// Whether the cluster is none without it.
Bytes object_flags(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  bool core = false;
  if (request.target.object.kind == ObjectKind::Group) {
    const std::uint32_t type = key->number("GroupType");
    core = type == model::kGroupTypeCore || type == model::kGroupTypeStorage;
  } else if (request.target.object.kind == ObjectKind::Resource) {
    const auto found = model::look<bool>(request.context(), request.cluster_id(), [&](model::Transaction& tx) {
      return Result<bool>(model::is_core(tx, request.cluster_id(), request.id()) ||
                          model::is_witness(tx, request.cluster_id(), request.id()));
    });
    if (!found) return found.error();
    core = *found;
  }
  return model::number_bytes(core ? static_cast<std::uint32_t>(CLUS_FLAG_CORE) : 0);
}

// CLUS_RESOURCE_CLASS_INFO
Bytes class_info(const Request& request) {
  const auto type = type_of(request);
  if (!type) return type.error();
  const auto resource_class = *type ? (*type)->resource_class : model::ResourceClass::Unknown;
  return model::number_bytes(static_cast<std::uint32_t>(resource_class)) + model::number_bytes(*type ? (*type)->subclass : 0);
}

// Classes and names of types, each of which is needed; of types of which any one will do all are told.
Bytes required_dependencies(const Request& request) {
  const auto type = type_of(request);
  if (!type) return type.error();
  std::vector<model::ListedValue> values;
  for (const model::Need& need : *type ? (*type)->needs : std::span<const model::Need>()) {
    if (need.resource_class != model::ResourceClass::Unknown)
      values.push_back({model::syntax::kClass, model::number_bytes(static_cast<std::uint32_t>(need.resource_class))});
    for (const char* each : need.types)
      if (each) values.push_back({model::syntax::kName, model::text_bytes(each)});
  }
  return model::write_value_list(values);
}

// The same for every type that can be a quorum resource.
Bytes arbitration_timeout(const Request& request) {
  const auto type = type_of(request);
  if (!type) return type.error();
  if (!*type || ((*type)->characteristics & model::characteristic::kQuorum) == 0) return Error::InvalidFunction;
  const auto root = request.record(model::keys::reg(request.cluster_id(), ""));
  if (!root) return root.error();
  return model::number_bytes(model::number_of(root->value_or(model::Record{}), ObjectKind::Cluster, "QuorumArbitrationTimeMax"));
}

Bytes node_of_interface(const Request& request) { return name_of_other(request, "Node", ObjectKind::Node, "NodeName"); }
Bytes network_of_interface(const Request& request) { return name_of_other(request, "Network", ObjectKind::Network, "Name"); }

// Nothing validates simulated resources, so none is validated along with another.
Bytes related_resources(const Request& request) {
  const auto status = model::bare_resource_status(request.context(), request.cluster_id(), request.id());
  if (!status) return status.error();
  return status->state == ResourceState::Online ? Bytes(text_list({})) : Error::ResourceNotOnline;
}

Bytes is_not(const Request& request) {
  const auto key = request.key();
  return key ? Bytes(model::number_bytes(FALSE)) : key.error();
}

Bytes no_texts(const Request& request) {
  const auto key = request.key();
  return key ? Bytes(text_list({})) : key.error();
}

}  // namespace clus::api
