#include "model/catalog/common_properties.hpp"

#include <gtest/gtest.h>

#include <ostream>
#include <set>
#include <string>

#include "base/text.hpp"
#include "clusapi/names.h"

namespace clus::model {
namespace {

struct CommonRow {
  const char* name;
  ObjectKind kind;
  std::set<std::u16string> names;  // the constants of the header for them
};
void PrintTo(const CommonRow& row, std::ostream* out) { *out << row.name; }

std::u16string u(const WCHAR* text) { return reinterpret_cast<const char16_t*>(text); }

const CommonRow kCommonRows[] = {
    {"groups",
     ObjectKind::Group,
     {u(CLUSREG_NAME_GRP_NAME),
      u(CLUSREG_NAME_GRP_TYPE),
      u(CLUSREG_NAME_GRP_DESC),
      u(CLUSREG_NAME_GRP_PERSISTENT_STATE),
      u(CLUSREG_NAME_GRP_FAILBACK_TYPE),
      u(CLUSREG_NAME_GRP_FAILBACK_WIN_START),
      u(CLUSREG_NAME_GRP_FAILBACK_WIN_END),
      u(CLUSREG_NAME_GRP_FAILOVER_THRESHOLD),
      u(CLUSREG_NAME_GRP_FAILOVER_PERIOD),
      u(CLUSREG_NAME_GRP_PRIORITY),
      u(CLUSREG_NAME_GRP_DEFAULT_OWNER),
      u(CLUSREG_NAME_GRP_STATUS_INFORMATION),
      u(CLUSREG_NAME_GRP_ANTI_AFFINITY_CLASS_NAME),
      u(CLUSREG_NAME_GRP_START_DELAY),
      u(CLUSREG_NAME_GRP_CCF_EPOCH),
      u(CLUSREG_NAME_GRP_CCF_EPOCH_HIGH),
      u(CLUSREG_NAME_GRP_RESILIENCY_PERIOD),
      u(CLUSREG_NAME_GRP_PREFERRED_SITE),
      u(CLUSREG_NAME_GRP_COLD_START_SETTING),
      u(CLUSREG_NAME_GRP_FAULT_DOMAIN),
      u(CLUSREG_NAME_GRP_UPDATE_DOMAIN),
      u(CLUSREG_NAME_GRP_PLACEMENT_OPTIONS),
      u(CLUSREG_NAME_GRP_LOCK_MOVE)}},
    {"resources",
     ObjectKind::Resource,
     {u(CLUSREG_NAME_RES_NAME),
      u(CLUSREG_NAME_RES_TYPE),
      u(CLUSREG_NAME_RES_DESC),
      u(CLUSREG_NAME_RES_SEPARATE_MONITOR),
      u(CLUSREG_NAME_RES_PERSISTENT_STATE),
      u(CLUSREG_NAME_RES_LOOKS_ALIVE),
      u(CLUSREG_NAME_RES_IS_ALIVE),
      u(CLUSREG_NAME_RES_RESTART_ACTION),
      u(CLUSREG_NAME_RES_RESTART_THRESHOLD),
      u(CLUSREG_NAME_RES_RESTART_PERIOD),
      u(CLUSREG_NAME_RES_RESTART_DELAY),
      u(CLUSREG_NAME_RES_RETRY_PERIOD_ON_FAILURE),
      u(CLUSREG_NAME_RES_EMBEDDED_FAILURE_ACTION),
      u(CLUSREG_NAME_RES_PENDING_TIMEOUT),
      u(CLUSREG_NAME_RES_DEADLOCK_TIMEOUT),
      u(CLUSREG_NAME_RES_MONITOR_PID),
      u(CLUSREG_NAME_RES_STATUS_INFORMATION),
      u(CLUSREG_NAME_RES_LAST_OPERATION_STATUS_CODE),
      u(CLUSREG_NAME_RES_DATA1),
      u(CLUSREG_NAME_RES_DATA2),
      u(CLUSREG_NAME_RES_STATUS),
      u"DumpServices"}},
    {"resource_types",
     ObjectKind::ResourceType,
     {u(CLUSREG_NAME_RESTYPE_NAME), u(CLUSREG_NAME_RESTYPE_DESC), u(CLUSREG_NAME_RESTYPE_DLL_NAME),
      u(CLUSREG_NAME_RESTYPE_ADMIN_EXTENSIONS), u(CLUSREG_NAME_RESTYPE_LOOKS_ALIVE), u(CLUSREG_NAME_RESTYPE_IS_ALIVE),
      u(CLUSREG_NAME_RESTYPE_PENDING_TIMEOUT), u(CLUSREG_NAME_RESTYPE_DEADLOCK_TIMEOUT),
      u(CLUSREG_NAME_RESTYPE_DUMP_POLICY), u(CLUSREG_NAME_RESTYPE_DUMP_LOG_QUERY),
      u(CLUSREG_NAME_RESTYPE_DUMP_SERVICES), u(CLUSREG_NAME_RESTYPE_ENABLED_EVENT_LOGS),
      u(CLUSREG_NAME_RESTYPE_MAX_MONITORS), u(CLUSREG_NAME_RESTYPE_WPR_PROFILES), u(CLUSREG_NAME_RESTYPE_WPR_START_AFTER)}},
    {"networks",
     ObjectKind::Network,
     {u(CLUSREG_NAME_NET_NAME), u(CLUSREG_NAME_NET_IPV6_ADDRESSES), u(CLUSREG_NAME_NET_IPV6_PREFIXLENGTHS),
      u(CLUSREG_NAME_NET_IPV4_ADDRESSES), u(CLUSREG_NAME_NET_IPV4_PREFIXLENGTHS), u(CLUSREG_NAME_NET_ADDRESS),
      u(CLUSREG_NAME_NET_ADDRESS_MASK), u(CLUSREG_NAME_NET_DESC), u(CLUSREG_NAME_NET_ROLE), u(CLUSREG_NAME_NET_METRIC),
      u(CLUSREG_NAME_NET_AUTOMETRIC)}},
    {"interfaces",
     ObjectKind::Interface,
     {u(CLUSREG_NAME_NETIFACE_NAME), u(CLUSREG_NAME_NETIFACE_NODE), u(CLUSREG_NAME_NETIFACE_NETWORK),
      u(CLUSREG_NAME_NETIFACE_ADAPTER_NAME), u(CLUSREG_NAME_NETIFACE_ADAPTER_ID), u(CLUSREG_NAME_NETIFACE_DHCP_ENABLED),
      u(CLUSREG_NAME_NETIFACE_IPV6_ADDRESSES), u(CLUSREG_NAME_NETIFACE_IPV4_ADDRESSES),
      u(CLUSREG_NAME_NETIFACE_ADDRESS), u(CLUSREG_NAME_NETIFACE_DESC)}},
    {"nodes",
     ObjectKind::Node,
     {u(CLUSREG_NAME_NODE_NAME), u(CLUSREG_NAME_NODE_HIGHEST_VERSION), u(CLUSREG_NAME_NODE_LOWEST_VERSION),
      u(CLUSREG_NAME_NODE_DESC), u(CLUSREG_NAME_NODE_MAJOR_VERSION), u(CLUSREG_NAME_NODE_MINOR_VERSION),
      u(CLUSREG_NAME_NODE_BUILD_NUMBER), u(CLUSREG_NAME_NODE_CSDVERSION), u(CLUSREG_NAME_NODE_WEIGHT),
      u(CLUSREG_NAME_NODE_DYNAMIC_WEIGHT), u(CLUSREG_NAME_NODE_DRAIN_STATUS), u(CLUSREG_NAME_NODE_DRAIN_TARGET),
      u(CLUSREG_NAME_NODE_FDID), u(CLUSREG_NAME_NODE_STATUS_INFO), u(CLUSREG_NAME_NODE_FAULT_DOMAIN),
      u(CLUSREG_NAME_NODE_NEEDS_PQ), u"DetectedCloudPlatform",
      u(CLUSREG_NAME_NODE_DRAIN_ERROR_CODE), u(CLUSREG_NAME_NODE_HYPERTHREADING_ENABLED),
      u"NodeInstanceID", u(CLUSREG_NAME_NODE_MODEL), u(CLUSREG_NAME_NODE_SERIALNUMBER), u(CLUSREG_NAME_NODE_MANUFACTURER)}},
    {"group_sets",
     ObjectKind::GroupSet,
     {u(CLUSREG_NAME_GROUPSET_NAME), u(CLUSREG_NAME_GROUPSET_STARTUP_SETTING), u(CLUSREG_NAME_GROUPSET_STARTUP_COUNT),
      u(CLUSREG_NAME_GROUPSET_STARTUP_DELAY), u(CLUSREG_NAME_GROUPSET_IS_GLOBAL),
      u(CLUSREG_NAME_GROUPSET_STATUS_INFORMATION), u(CLUSREG_NAME_GROUPSET_IS_AVAILABILITY_SET),
      u(CLUSREG_NAME_GROUPSET_UPDATE_DOMAINS), u(CLUSREG_NAME_GROUPSET_FAULT_DOMAINS),
      u(CLUSREG_NAME_GROUPSET_RESERVE_NODE)}},
    {"affinity_rules",
     ObjectKind::AffinityRule,
     {u(CLUSREG_NAME_AFFINITYRULE_NAME), u(CLUSREG_NAME_AFFINITYRULE_TYPE), u(CLUSREG_NAME_AFFINITYRULE_GROUPS),
      u(CLUSREG_NAME_AFFINITYRULE_ENABLED), u(CLUSREG_NAME_AFFINITYRULE_SOFTANTIAFFINITY)}},
};

class CommonProperties : public testing::TestWithParam<CommonRow> {};

TEST_P(CommonProperties, are_those_that_the_header_names) {
  std::set<std::u16string> names;
  for (const Property& property : common_properties(GetParam().kind)) names.insert(to_utf16(property.name));
  EXPECT_EQ(names, GetParam().names);
}
INSTANTIATE_TEST_SUITE_P(kinds, CommonProperties, testing::ValuesIn(kCommonRows),
                         [](const auto& row) { return std::string(row.param.name); });

constexpr ObjectKind kKinds[] = {ObjectKind::Cluster,   ObjectKind::Node,         ObjectKind::Group,
                                 ObjectKind::Resource,  ObjectKind::ResourceType, ObjectKind::Network,
                                 ObjectKind::Interface, ObjectKind::GroupSet,     ObjectKind::AffinityRule};

TEST(CommonPropertyTables, tell_each_name_once_and_have_defaults_in_their_ranges) {
  for (const ObjectKind kind : kKinds) {
    std::set<std::string> seen;
    for (const Property& property : common_properties(kind)) {
      EXPECT_TRUE(seen.insert(fold_case(property.name)).second) << property.name;
      const bool is_number = property.format == Format::Number || property.format == Format::BigNumber;
      const bool is_none = property.or_none && property.fallback == 0xFFFF'FFFF;
      if (is_number && !is_none) {
        EXPECT_GE(property.fallback, property.least) << property.name;
        EXPECT_LE(property.fallback, property.most) << property.name;
      }
    }
  }
}

TEST(CommonPropertyTables, names_are_found_in_any_case) {
  const auto properties = common_properties(ObjectKind::Cluster);
  EXPECT_EQ(find_property(properties, "sAMESUBNETdELAY")->fallback, 1'000u);
  EXPECT_EQ(find_property(properties, "SameSubnet"), nullptr);
  EXPECT_NE(find_property(properties, "ClusterEnforcedAntiaffinity"), nullptr) << "as the header spells it";
}

TEST(CommonPropertyTables, numbers_are_those_of_the_key_or_else_the_default) {
  Record key;
  EXPECT_EQ(number_of(key, ObjectKind::GroupSet, "StartupDelay"), 20u);
  key.set_number("startupdelay", 3);
  EXPECT_EQ(number_of(key, ObjectKind::GroupSet, "StartupDelay"), 3u);
  key.set_text("StartupDelay", "3");
  EXPECT_EQ(number_of(key, ObjectKind::GroupSet, "StartupDelay"), 20u) << "of another type is as if it were not there";
}

}  // namespace
}  // namespace clus::model
