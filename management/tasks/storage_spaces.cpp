#include "tasks/storage_spaces.hpp"

#include "property_list/property_list.hpp"
#include "tasks/disks.hpp"
#include "tasks/fault_domain_xml.hpp"
#include "tasks/parts.hpp"

namespace clus::tasks {
namespace {

constexpr char kManagementType[] = "SDDC Management";

// Stores the given settings in the cluster's S2D* properties. S2DCacheBehavior packs the cache modes: two bits for
// HDDs, two for SSDs, and one for storage class memory.
void store_cache_settings(const Handle& cluster, const StorageSpacesSettings& given) {
  const std::uint64_t before = Properties(cluster).number("S2DCacheBehavior");
  std::uint64_t behavior = before, buses = 0;
  const auto set_bits = [&](const std::optional<std::uint64_t>& value, std::uint64_t mask, unsigned shift) {
    if (value) behavior = (behavior & ~(mask << shift)) | (*value & mask) << shift;
  };
  set_bits(given.mode_of_hdd, 12, 1);
  set_bits(given.mode_of_ssd, 12, 3);
  set_bits(given.scm_use, 1, 7);
  for (const std::uint32_t each : given.bus_types.value_or(std::vector<std::uint32_t>())) buses |= 1U << each % 32;

  Settings settings;
  const auto add = [&](const char* name, const std::optional<std::uint64_t>& value) {
    if (value) settings.emplace_back(name, std::to_string(*value));
  };
  add("S2DCacheDesiredState", given.cache_state);
  add("S2DCacheMetadataReserveBytes", given.metadata_bytes);
  add("S2DCachePageSizeKBytes", given.page_kb);
  if (behavior != before) add("S2DCacheBehavior", behavior);
  if (given.bus_types) add("S2DBusTypes", buses);
  set_common(cluster, settings);
}

void require_storage_spaces(const Handle& cluster) {
  if (Properties(cluster).number("S2DEnabled") == 0)
    raise({0,
           "Storage Spaces Direct is not enabled in the cluster '" + client::name_of_cluster(cluster.cluster()) +
               "'. Use Enable-ClusterStorageSpacesDirect.",
           Error::Kind::Refused});
}

Handle ensure_management_group(const Handle& cluster, bool has_history) {
  constexpr char kHistory[] = "Cluster Virtual Disk (ClusterPerformanceHistory)";
  ensure_resource_type(cluster, kManagementType, "sddcres.dll");
  const auto found = find_group(cluster, ClusGroupTypeCoreSddc);
  Handle group = found ? *found : create_group(cluster, "SDDC Group", ClusGroupTypeCoreSddc);
  for (const auto& [type, name] : Settings{{"Health Service", "Health"}, {kManagementType, kManagementType}})
    if (resources_of_type(cluster, type).empty()) create_resource(group, type, free_name(cluster, name));
  if (has_history && !cluster.try_open(CLUS_OBJECT_RESOURCE, kHistory))
    attach_disk(create_resource(group, kDiskType, kHistory), '{' + new_guid() + '}');
  return group;
}

}  // namespace

Texts enable_storage_spaces(const Caller& caller, const Handle& cluster, const StorageSpacesRequest& request) {
  if (!request.topology.empty()) set_fault_domain_xml(cluster, request.topology);
  store_cache_settings(cluster, request.settings);
  const Handle management = ensure_management_group(cluster, request.has_pool && request.has_history);

  std::vector<Handle> groups;
  for (const std::string& each : resources_of_type(cluster, kPoolType))
    groups.push_back(
        cluster.open(CLUS_OBJECT_GROUP, client::group_of(cluster.open(CLUS_OBJECT_RESOURCE, each).resource())));
  const std::string pool =
      request.pool_name.empty() ? "S2D on " + client::name_of_cluster(cluster.cluster()) : request.pool_name;
  if (request.has_pool && groups.empty())
    groups.push_back(create_group(cluster, new_guid(), ClusGroupTypeStoragePool, [&](const Handle& group) {
      create_resource(group, kPoolType, free_name(cluster, "Cluster Pool 1"), {{"Name", pool}});
    }));
  groups.push_back(management);

  cluster.tell(CLCTL_SET_CLUSTER_S2D_ENABLED, property_list::number_bytes(1));
  Texts ids;
  for (const Handle& each : groups) {
    start_group(caller, each);
    ids.push_back(each.id());
  }
  return ids;
}

void disable_storage_spaces(const Caller& caller, const Handle& cluster) {
  for (const std::string& each : resources_of_type(cluster, kPoolType))
    stop_resource(caller, cluster.open(CLUS_OBJECT_RESOURCE, each));
  cluster.tell(CLCTL_SET_CLUSTER_S2D_ENABLED, property_list::number_bytes(0));
}

void set_storage_spaces(const Handle& cluster, const StorageSpacesSettings& settings) {
  require_storage_spaces(cluster);
  store_cache_settings(cluster, settings);
}

void repair_storage_spaces(const Caller& caller, const Handle& cluster) {
  require_storage_spaces(cluster);
  for (const std::string& each : resources_of_type(cluster, kPoolType))
    start_resource(caller, cluster.open(CLUS_OBJECT_RESOURCE, each));
}

}  // namespace clus::tasks
