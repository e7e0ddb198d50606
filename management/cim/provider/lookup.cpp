#include "cim/provider/lookup.hpp"

#include "cim/provider/associations.hpp"
#include "cim/provider/computers.hpp"
#include "cim/provider/fault_domains.hpp"
#include "cim/provider/objects.hpp"
#include "cim/provider/storage.hpp"
#include "cim/wql/path.hpp"

namespace clus::cim {
namespace {

// Builds the MSCluster_StorageSpacesDirect instance from the cluster's common properties. S2DCacheBehavior packs two
// bits each for the HDD and SSD cache modes, and one for the use of storage class memory.
SubjectPtr storage_spaces(Subject& cluster, const ClassPtr& type) {
  constexpr std::uint64_t kModeBits = 12, kScmForCapacity = 128;
  const auto behavior = std::get<std::uint64_t>(cluster.common("S2DCacheBehavior"));
  return known_subject(cluster.connection, type, cluster.name,
                       {{"Name", cluster.name},
                        {"Node", cluster.connection.server()},
                        {"State", cluster.common("S2DEnabled") != unsigned_value(0)},
                        {"CacheState", cluster.common("S2DCacheDesiredState")},
                        {"CacheMetadataReserveBytes", cluster.common("S2DCacheMetadataReserveBytes")},
                        {"CachePageSizeKBytes", cluster.common("S2DCachePageSizeKBytes")},
                        {"CacheModeHDD", behavior >> 1 & kModeBits},
                        {"CacheModeSSD", behavior >> 3 & kModeBits},
                        {"ScmUse", (behavior & kScmForCapacity) != 0}});
}

SubjectPtr service_of(Subject& node, const ClassPtr& type) {
  const bool runs =
      node.read(node.type->index_of("State")) != unsigned_value(ClusterNodeDown) || runs_simulated_service(node.name);
  return known_subject(node.connection, type, node.name,
                       {{"Name", "ClusSvc"},
                        {"SystemName", node.name},
                        {"Started", runs},
                        {"State", runs ? "Running" : "Stopped"},
                        {"NodeHighestVersion", node.common("NodeHighestVersion")},
                        {"NodeLowestVersion", node.common("NodeLowestVersion")}});
}

Subjects opened_by_name(Connection& connection, CLUSTER_CONTROL_OBJECT kind, const std::string& name) {
  const auto handle = connection.try_open(kind, name);
  return objects_named(connection, kind, {handle ? handle->ask_text(CLCTL_GET_NAME) : ""});
}

}  // namespace

Subjects all_subjects(Connection& connection, const ClassPtr& type) {
  const auto one_for_each = [&](CLUSTER_CONTROL_OBJECT kind, auto make) {
    return gather(all_objects(connection, kind), [&](Subject& each) { return Subjects{make(each, type)}; });
  };
  if (const auto kind = kind_of(*type)) return all_objects(connection, *kind);
  if (lies_on_resource(*type)) return all_storage(connection, type);
  if (type->name == "MSCluster_AvailableDisk") return available_disks(connection, type);
  if (type->name == "MSCluster_FaultDomain") return fault_domains(connection);
  if (type->name == "MSCluster_StorageSpacesDirect") return one_for_each(CLUS_OBJECT_CLUSTER, storage_spaces);
  if (type->name == "MSCluster_Service") return one_for_each(CLUS_OBJECT_NODE, service_of);
  if (type->name != kNamespacesClass) return all_links(connection, type);
  if (!connection.has_namespace()) return {};
  return {known_subject(connection, type, "MSCluster", {{"Name", "MSCluster"}})};
}

Subjects subjects_near(Connection& connection, const ClassPtr& type, std::size_t key, const Value& value) {
  if (const auto* const path = std::get_if<InstancePtr>(&value)) {
    const SubjectPtr end =
        (*path)->type->name == type->members[key].refers_to ? find_subject(connection, **path) : nullptr;
    return end ? links_at(*end, type, key) : Subjects();
  }
  const auto kind = kind_of(*type);
  if (kind != CLUS_OBJECT_GROUP && kind != CLUS_OBJECT_RESOURCE) return all_subjects(connection, type);
  return opened_by_name(connection, *kind, std::get<std::string>(value));
}

SubjectPtr find_subject(Connection& connection, const Instance& path) {
  if (path.is_class || path.relative_path().empty())
    throw Failure(Code::InvalidPath, "An instance of " + path.type->name + " with all its keys is needed.");
  const ClassPtr& type = class_named(path.type->name);
  const auto is_it = [&](Subject& each) { return same_path(each.keys(), path); };
  Subjects found;
  if (lies_on_resource(*type))
    found = keep_if(gather(opened_by_name(connection, CLUS_OBJECT_RESOURCE, path.hint),
                           [&](Subject& each) { return storage_of(each, type); }),
                    is_it);
  if (found.empty()) found = keep_if(subjects_near(connection, type, 0, path.values[0]), is_it);
  return found.empty() ? nullptr : found[0];
}

SubjectPtr subject_at(Connection& connection, const Instance& path) {
  if (SubjectPtr found = find_subject(connection, path)) return found;
  if (!connection.failures.empty()) throw Failure(connection.failures[0]);
  throw Failure(Code::NotFound, "Not found. The cluster " + excerpt(connection.cluster_name()) + " has no " +
                                    excerpt(path.relative_path()) + '.');
}

}  // namespace clus::cim
