#pragma once
// The releases of Windows Server that nodes can report, and what is known to differ between them.
// docs/reference/clusters.md
#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

namespace clus {

struct OsVersion {
  std::uint32_t major_version = 0, minor_version = 0, build = 0;
  auto operator<=>(const OsVersion&) const = default;
};

// Formats the version as major.minor.build, such as "10.0.20348".
std::string version_text(const OsVersion& version);

// A cluster version has the functional level in its upper half, and the upgrade version in its lower (MS-CMRP 2.2.3.3).
constexpr std::uint32_t functional_level_of(std::uint32_t version) { return version >> 16; }
inline constexpr std::uint32_t kLevelOf2016 = 9;  // the functional level of Windows Server 2016
constexpr std::uint32_t upgrade_version_of(std::uint32_t version) { return version & 0xFFFF; }
constexpr std::uint32_t cluster_version_of(std::uint32_t level, std::uint32_t upgrade) { return level << 16 | upgrade; }

struct WindowsRelease {
  std::string_view name;
  bool is_offered = false;  // users can select the release by name; others are only recognized by version
  OsVersion os;
  std::uint32_t highest_version = 0, lowest_version = 0;  // the cluster versions that a node of this release supports

  // The cluster and node common properties that this release introduced, separated by spaces.
  std::string_view new_properties;
};

// The known releases of Windows Server, oldest first. A release's `lowest_version` is assumed to be its predecessor's
// `highest_version`, unless output from a real node showed another value.
inline constexpr WindowsRelease kWindowsReleases[] = {
    {"2012", false, {6, 2, 9200}, 0x0007'23F0, 0x0007'23F0, ""},
    {"2012 R2", false, {6, 3, 9600}, 0x0008'2580, 0x0007'23F0, ""},
    {"2016", true, {10, 0, 14393}, 0x0009'0008, 0x0009'0008, ""},
    {"2019", true, {10, 0, 17763}, 0x000A'0003, 0x0009'0008, "DetectedCloudPlatform"},
    {"2022",
     true,
     {10, 0, 20348},
     0x000B'0004,
     0x000A'0003,
     "MaximumParallelMigrations SetSMBBandwidthLimit UseRdmaForStorage WprSessionCoolOffTime WprSessionCount"},
    {"23H2",
     false,
     {10, 0, 25398},
     0x000C'0004,
     0x000B'0004,
     "AcceleratedNetworkingEnabled AcceleratedNetworkingNodeReserve CsvTimeToWait "
     "DpcWatchdogProfileCumulativeDpcThreshold DpcWatchdogProfileSingleDpcThreshold GlobalWprSessionConfig "
     "RdmaConnectionsPerInterfaceForStorage RolloutAudience"},
    {"2025", true, {10, 0, 26100}, 0x000C'0006, 0x000B'0004, "HyperthreadingEnabled"},
};

inline constexpr const WindowsRelease& kDefaultRelease = kWindowsReleases[4];
static_assert(kDefaultRelease.name == "2022");

// Returns the release with this name, such as "2022", or null if there is none or users cannot select it.
const WindowsRelease* find_release(std::string_view name);

// Lists the releases that users can select, for messages: "2016, 2019, 2022 or 2025".
std::string offered_releases();

// Returns the newest known release that is not newer than `version`, or the oldest release if all are newer.
const WindowsRelease& release_of(OsVersion version);
const WindowsRelease& release_of_cluster_version(std::uint32_t version);

// Returns the cluster version of the oldest Windows release with at least this functional level. Falls back to the
// newest release.
std::uint32_t first_version_at(std::uint32_t level);

// Returns the release that introduced a common property, or null if no release lists the property as new.
const WindowsRelease* release_that_introduced(std::string_view property);

}  // namespace clus
