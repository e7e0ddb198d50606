#include "model/catalog/common_properties.hpp"

#include <algorithm>

#include "base/windows_release.hpp"
#include "model/catalog/standard_objects.hpp"
#include "model/catalog/standard_types.hpp"

namespace clus::model {
namespace {

using namespace property;

// Names, order and defaults are those that clusters of Windows Server 2022 list. Those of other releases follow.

// The functional levels of the last releases whose published output of Get-Cluster shows a property.
constexpr std::uint32_t kLevelOf2012 = 7, kLevelOf2012R2 = 8, kNoLevel = 0;

constexpr Property kCluster[] = {
    number("AddEvictDelay", 60, 0, 600),
    flag("BackupInProgress"),
    number("ClusSvcHangTimeout", 135, 6),
    number("ClusSvcRegroupStageTimeout", 15, 2, 30),
    number("ClusSvcRegroupTickInMilliseconds", 300, 50, 1'000),
    number("ClusterGroupWaitDelay", 120, 0, 3'600),
    number("MinimumPreemptorPriority", 1, 0, 4'999),
    number("MinimumNeverPreemptPriority", 3'000, 0, 4'999),
    flag("ClusterEnforcedAntiaffinity"),
    number("ClusterLogLevel", 3, 0, 5),
    number("ClusterLogSize", 1'536, 8),
    number("CrossSubnetDelay", 1'000, 250, 4'000),
    number("CrossSubnetThreshold", 20, 3, 120),
    number("CrossSiteDelay", 1'000),
    number("CrossSiteThreshold", 20),
    number("DefaultNetworkRole", 3, 0, 3),
    text("Description"),
    number("EnableSharedVolumes", 1, 1, 1),  // nobody can turn them off since Windows Server 2012
    number("SharedVolumeVssWriterOperationTimeout", 1'800),
    number("UseClientAccessNetworksForSharedVolumes", 2, 0, 2),
    number("HangRecoveryAction", 6, 0, 6),
    flag("LogResourceControls"),
    number("PlumbAllCrossSubnetRoutes", 0, 0, 2),
    number("QuorumArbitrationTimeMax", 20, 1, 3'600),
    number("RequestReplyTimeout", 60, 5, 1'440),
    number("SameSubnetDelay", 1'000, 250, 2'000),
    number("SameSubnetThreshold", 20, 3, 120),
    bytes("Security Descriptor"),
    number("SecurityLevel", 1, 0, 2),
    number("SecurityLevelForStorage", 0, 0, 2),
    text_list("SharedVolumeCompatibleFilters"),
    text_list("SharedVolumeIncompatibleFilters"),
    number("ShutdownTimeoutInMinutes", 24, 0, 1'440),
    number("WitnessDatabaseWriteTimeout", 300, 1, 86'400),
    number("WitnessRestartInterval", 15, 5, 1'440),
    bytes("SharedVolumeSecurityDescriptor"),
    number("BlockCacheSize", 1'024),
    number("RouteHistoryLength", 40, 0, 40),
    decides_others(kept_as(kDynamicQuorum, flag("DynamicQuorumEnabled", 1))),
    time("RecentEventsResetTime"),
    flag("DrainOnShutdown", 1),
    number("DatabaseReadWriteMode", 0, 0, 2),
    flag("NetftIPSecEnabled", 1),
    flag("CsvBalancer", 1),
    number("MessageBufferLength", 50, 1, 1'000),
    number("LowerQuorumPriorityNodeId"),
    big("DumpPolicy", 1'375'801'625),
    number("S2DBusTypes"),
    number("S2DOptimizations"),
    number("S2DIOLatencyThreshold", 10'000, 50, 20'000),
    number("S2DCacheDesiredState", 2, 0, 2),
    number("S2DCacheFlashReservePercent", 0, 0, 100),
    big("S2DCacheBehavior", 88),
    number("S2DCachePageSizeKBytes", 16),
    number("ResiliencyLevel", 2, 1, 2),
    number("ResiliencyDefaultPeriod", 240),
    number("QuarantineDuration", 7'200),
    number("QuarantineThreshold", 3),
    text("PreferredSite"),
    number("AutoBalancerMode", 2, 0, 2),
    number("AutoBalancerLevel", 1, 1, 3),
    flag("AutoAssignNodeSite", 1),
    number("GroupDependencyTimeout", 600),
    flag("IgnorePersistentStateOnStartup"),
    number("PlacementOptions", 0, 0, 0x3FF),
    flag("DetectManagedEvents", 1),
    number("DetectManagedEventsThreshold", 60),
    text_list("EnabledEventLogs",
              "Microsoft-Windows-Hyper-V-VmSwitch-Diagnostic,4,0xFFFFFFFD|Microsoft-Windows-SMBDirect/Debug,4|"
              "Microsoft-Windows-SMBServer/Analytic|Microsoft-Windows-Kernel-LiveDump/Analytic"),
    flag("UseRdmaForStorage", 1),
    flag("SetSMBBandwidthLimit", 1),
    number("SMBBandwidthLimitFactor", 2'500),
    number("MaximumParallelMigrations", 1),
    number("WprSessionCount", 2),
    number("WprSessionCoolOffTime", 600),
    alias(decides_others(flag(kDynamicQuorum, 1))),
    big("S2DCacheMetadataReserveBytes", 34'359'738'368, 4'398'046'511'104),  // Get-Cluster shows it, up to 2025
    up_to_level(kLevelOf2012, flag("UseNetftForSharedVolumes", 1)),
    // Of Windows Server 2025. No listing tells their defaults or ranges.
    number("AcceleratedNetworkingEnabled"),
    number("AcceleratedNetworkingNodeReserve"),
    number("CsvTimeToWait"),
    number("DpcWatchdogProfileCumulativeDpcThreshold"),
    number("DpcWatchdogProfileSingleDpcThreshold"),
    text_list("GlobalWprSessionConfig"),
    number("RdmaConnectionsPerInterfaceForStorage"),
    number("RolloutAudience"),

    read_only(number("AdminAccessPoint", 1, 0, 3)),
    read_only(number("ClusterFunctionalLevel", functional_level_of(kDefaultRelease.highest_version))),
    read_only(number("ClusterUpgradeVersion", upgrade_version_of(kDefaultRelease.highest_version))),
    read_only(number("DetectedCloudPlatform")),
    read_only(flag("FixQuorum")),
    read_only(flag("PreventQuorum")),
    read_only(flag("S2DEnabled")),
    read_only(flag("WitnessDynamicWeight")),
    read_only(text("SharedVolumesRoot", "C:\\ClusterStorage")),
    up_to_level(kLevelOf2012R2, read_only(number("ClusSvcRegroupOpeningTimeout", 5, 1, 20))),
    up_to_level(kLevelOf2012R2, read_only(number("ClusSvcRegroupPruningTimeout", 5, 1, 30))),
};

constexpr Property kNode[] = {
    read_only(number("BuildNumber", kDefaultRelease.os.build)),
    read_only(text("CSDVersion")),
    text("Description"),
    read_only(number("DetectedCloudPlatform")),
    read_only(number("DrainErrorCode")),
    read_only(flag("DynamicWeight")),
    read_only(text_list("FaultDomain")),
    text("FaultDomainId"),
    read_only(flag("HyperthreadingEnabled")),
    read_only(number("MajorVersion", kDefaultRelease.os.major_version)),
    read_only(text("Manufacturer")),
    read_only(number("MinorVersion", kDefaultRelease.os.minor_version)),
    read_only(text("Model")),
    read_only(flag("NeedsPreventQuorum")),
    read_only(number("NodeDrainStatus", 0, 0, 3)),
    read_only(number("NodeDrainTarget", 0xFFFF'FFFF)),
    read_only(number("NodeHighestVersion", kDefaultRelease.highest_version)),
    read_only(number("NodeLowestVersion", kDefaultRelease.lowest_version)),
    read_only(text("NodeInstanceID")),
    read_only(text("NodeName")),
    flag("NodeWeight", 1),
    read_only(text("SerialNumber")),
    read_only(number("StatusInformation")),
};

constexpr Property kGroup[] = {
    text_list("AntiAffinityClassNames"),
    flag("AutoFailbackType"),
    big("CCFEpoch"),
    big("CCFEpochHigh"),
    number("ColdStartSetting", 0, 0, 2),
    or_none(number("DefaultOwner", 0xFFFF'FFFF, 0, 512)),
    text("Description"),
    or_none(number("FailbackWindowEnd", 0xFFFF'FFFF, 0, 23)),
    or_none(number("FailbackWindowStart", 0xFFFF'FFFF, 0, 23)),
    number("FailoverPeriod", 6, 0, 1'193),
    number("FailoverThreshold", 0xFFFF'FFFF),
    read_only(number("FaultDomain")),  // in an availability set
    number("GroupStartDelay", 0, 0, 1'800'000),
    read_only(number("GroupType", 9'999)),
    flag("LockedFromMoving"),
    read_only(text("Name")),
    flag("PersistentState"),
    number("PlacementOptions", 0, 0, 1),
    text_list("PreferredSite"),
    number("Priority", 2'000, 0, 4'999),
    number("ResiliencyPeriod"),
    read_only(big("StatusInformation")),
    read_only(number("UpdateDomain")),  // in an availability set
};

constexpr Property kResourceProperties[] = {
    number("DeadlockTimeout", 300'000, 1'000),
    text("Description"),
    number("IsAlivePollInterval", 0xFFFF'FFFF, 10),
    number("LooksAlivePollInterval", 0xFFFF'FFFF, 10),
    number("PendingTimeout", 180'000, 10),
    flag("PersistentState"),
    number("RestartAction", 2, 0, 2),
    number("RestartDelay", 500),
    number("RestartPeriod", 900'000),
    number("RestartThreshold", 1),
    number("EmbeddedFailureAction", 2, 0, 2),
    number("RetryPeriodOnFailure", 3'600'000),
    flag("SeparateMonitor"),
    fixed(text("Type")),  // since the resource was made
    text("ResourceSpecificStatus"),
    up_to_level(kNoLevel, text_list("DumpServices")),  // Windows lists it only for resource types

    read_only(text("Name")),
    read_only(number("MonitorProcessId")),
    read_only(big("StatusInformation")),
    read_only(big("LastOperationStatusCode")),
    read_only(big("ResourceSpecificData1")),
    read_only(big("ResourceSpecificData2")),
};

constexpr Property kResourceType[] = {
    text_list("AdminExtensions"),
    number("DeadlockTimeout", 300'000, 30'000),
    text("Description"),
    read_only(expand_text("DllName")),
    text_list("DumpLogQuery"),
    big("DumpPolicy"),
    text_list("DumpServices"),
    text_list("EnabledEventLogs"),
    number("IsAlivePollInterval", kIsAliveInterval_ms, 1),
    number("LooksAlivePollInterval", kLooksAliveInterval_ms, 1),
    number("MaximumMonitors"),
    text("Name"),
    number("PendingTimeout", 180'000, 10),
    text_list("WprProfiles"),
    big("WprStartAfter"),
};

constexpr Property kNetwork[] = {
    read_only(text("Address")),
    read_only(text("AddressMask")),
    decides_others(flag("AutoMetric", 1)),
    text("Description"),
    read_only(text_list("IPv4Addresses")),
    read_only(text_list("IPv4PrefixLengths")),
    read_only(text_list("IPv6Addresses")),
    read_only(text_list("IPv6PrefixLengths")),
    decides_others(number("Metric", 70'240, 1, 0x0FFF'FFFF)),
    read_only(text("Name")),
    number("Role", 3, 0, 3),
};

constexpr Property kInterface[] = {
    read_only(text("Adapter")),       read_only(text("AdapterId")),
    read_only(text("Address")),       text("Description"),
    read_only(flag("DhcpEnabled")),   read_only(text_list("IPv4Addresses")),
    read_only(text_list("IPv6Addresses")), read_only(text("Name")),
    read_only(text("Network")),       read_only(text("Node")),
};

constexpr Property kGroupSet[] = {
    read_only(number("FaultDomains")),  // how many, of an availability set
    read_only(flag("IsAvailabilitySet")),
    flag("IsGlobal"),
    read_only(text("Name")),
    flag("ReserveSpareNode"),
    number("StartupCount", 0xFFFF'FFFF),
    number("StartupDelay", 20),  // as published listings show it; the page names a constant
    number("StartupSetting", 1, 1, 4),
    read_only(big("StatusInformation")),
    read_only(number("UpdateDomains")),
};

constexpr Property kAffinityRule[] = {
    flag("Enabled", 1),          read_only(text_list("Groups")), read_only(text("Name")),
    number("RuleType", 0, 0, 4), flag("SoftAntiAffinity"),
};

std::vector<std::string> parts_of(std::string_view text) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const auto cut = std::min(text.find('|'), text.size());
    parts.emplace_back(text.substr(0, cut));
    text.remove_prefix(std::min(cut + 1, text.size()));
  }
  return parts;
}

}  // namespace

std::span<const Property> common_properties(ObjectKind kind) {
  switch (kind) {
    case ObjectKind::Cluster:
      return kCluster;
    case ObjectKind::Node:
      return kNode;
    case ObjectKind::Group:
      return kGroup;
    case ObjectKind::Resource:
      return kResourceProperties;
    case ObjectKind::ResourceType:
      return kResourceType;
    case ObjectKind::Network:
      return kNetwork;
    case ObjectKind::Interface:
      return kInterface;
    case ObjectKind::GroupSet:
      return kGroupSet;
    case ObjectKind::AffinityRule:
      break;
  }
  return kAffinityRule;
}

const Property* find_property(std::span<const Property> properties, std::string_view name) {
  for (const Property& property : properties)
    if (same_name(property.name, name)) return &property;
  return nullptr;
}

ValueType type_of(Format format) {
  switch (format) {
    case Format::Number: return ValueType::Number;
    case Format::Text: return ValueType::Text;
    case Format::ExpandText: return ValueType::ExpandText;
    case Format::TextList: return ValueType::TextList;
    case Format::BigNumber: case Format::Time: return ValueType::BigNumber;
    case Format::Binary: break;
  }
  return ValueType::Binary;
}

Value default_value(const Property& property) {
  Record record;
  switch (property.format) {
    case Format::Number: record.set_number(property.name, static_cast<std::uint32_t>(property.fallback)); break;
    case Format::BigNumber: case Format::Time: record.set_big(property.name, property.fallback); break;
    case Format::Text: case Format::ExpandText: record.set_text(property.name, property.text); break;
    case Format::TextList: record.set_list(property.name, parts_of(property.text)); break;
    case Format::Binary: record.set(property.name, ValueType::Binary, {}); break;
  }
  return {property.name, type_of(property.format), std::move(record.values.front().data)};
}

std::uint32_t number_of(const Record& key, ObjectKind kind, std::string_view property) {
  const Property& found = *find_property(common_properties(kind), property);
  return key.number(value_name(found), static_cast<std::uint32_t>(found.fallback));
}

}  // namespace clus::model
