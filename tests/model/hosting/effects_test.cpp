// A property works the same whether control code, a registry function or a batch has written it.
#include "model/hosting/effects.hpp"
#include "model/state/resources/virtual_disks.hpp"

#include "../formats.hpp"
#include "../registry_fixture.hpp"
#include "failover/needs.hpp"
#include "model/groups/groups.hpp"
#include "model/groups/owners.hpp"
#include "model/properties/properties.hpp"
#include "model/resources/resources.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model::test {
namespace {

enum class Way { ControlCode, Registry, Batch };

class PropertyWritten : public RegistryTest, public testing::WithParamInterface<Way> {
 protected:
  std::string make_group(const std::string& name, std::uint32_t owner) {
    const auto group = create_group(context_, id(), name, 9'999, owner);
    EXPECT_EQ(group.error(), Error::None);
    return *group;
  }
  std::string add(const std::string& group, const std::string& name, const std::string& type = "Generic Service") {
    const auto resource = create_resource(context_, id(), group, name, type, false);
    EXPECT_EQ(resource.error(), Error::None);
    return *resource;
  }

  // Of an object, or a private one of a resource.
  void write(const Target& target, const std::string& name, const Record& record, bool common = true) {
    const Value& value = record.values.front();
    const std::string path = path_of(target) + (common ? "" : "\\Parameters");
    switch (GetParam()) {
      case Way::ControlCode: {
        const ListedProperty listed{name, {listed_value(value, format_of(value.type))}};
        const Status done = set_properties(context_, id(), target, common, {listed}, false);
        EXPECT_TRUE(done || done.error() == Error::ResourcePropertiesStored) << to_win32(done.error());
        break;
      }
      case Way::Registry:
        EXPECT_EQ(set(made(path), name, value.data, value.type), Error::None);
        break;
      case Way::Batch:
        EXPECT_EQ(
            commit(root(), {key_created(path), value_set(name, value.data, static_cast<std::uint32_t>(value.type))}),
            Error::None);
        break;
    }
  }
  static Record number(std::uint32_t value) {
    Record record;
    record.set_number("v", value);
    return record;
  }

  std::uint32_t owner_of(const std::string& group) { return read_place(*read(keys::run_group(id(), group))).owner(); }
  ResourceState state_of_resource(const std::string& resource) {
    return resource_state(*read(keys::run_resource(id(), resource)));
  }
};
std::string name_of(const testing::TestParamInfo<Way>& way) {
  constexpr const char* kNames[] = {"control_code", "registry", "batch"};
  return kNames[static_cast<int>(way.param)];
}
INSTANTIATE_TEST_SUITE_P(by, PropertyWritten, testing::Values(Way::ControlCode, Way::Registry, Way::Batch), name_of);

TEST_P(PropertyWritten, brings_a_group_home) {
  const std::string group = make_group("Web", 2), resource = add(group, "App");
  ASSERT_EQ(set_preferred_owners(context_, id(), group, {2}).error(), Error::None);
  ASSERT_EQ(online_group(context_, id(), group, {}).error(), Error::None);
  ASSERT_EQ(take_nodes_down(context_, id(), {2}).error(), Error::None);
  ASSERT_EQ(bring_nodes_up(context_, id(), {2}).error(), Error::None);
  ASSERT_EQ(owner_of(group), 1u);
  write({ObjectKind::Group, group}, "AutoFailbackType", number(1));
  EXPECT_EQ(owner_of(group), 2u);
  EXPECT_EQ(state_of_resource(resource), ResourceState::Online);
}

TEST_P(PropertyWritten, has_a_failed_resource_tried_again) {
  const std::string resource = add(make_group("Web", 1), "App");
  write({ObjectKind::Resource, resource}, "RestartAction", number(0));
  ASSERT_EQ(online_resource(context_, id(), resource, {}).error(), Error::None);
  ASSERT_EQ(fail_resource(context_, id(), resource, Error::GenFailure).error(), Error::None);
  ASSERT_EQ(read(keys::run_resource(id(), resource))->big(value::kDue), 0u) << "it is given up";
  write({ObjectKind::Resource, resource}, "RestartAction", number(1));
  EXPECT_NE(read(keys::run_resource(id(), resource))->big(value::kDue), 0u);
}

TEST_P(PropertyWritten, lets_a_group_start_that_another_one_kept_away) {
  Record classes;
  classes.set_list("v", {"db"});
  const std::string first = make_group("A", 1), second = make_group("B", 1);
  add(first, "One");
  const std::string app = add(second, "Two");
  for (const std::string& group : {first, second}) write({ObjectKind::Group, group}, "AntiAffinityClassNames", classes);
  write({ObjectKind::Cluster, ""}, "ClusterEnforcedAntiAffinity", number(1));
  ASSERT_EQ(pause_node(context_, id(), 2).error(), Error::None);
  ASSERT_EQ(online_group(context_, id(), first, {}).error(), Error::None);
  ASSERT_EQ(online_resource(context_, id(), app, {}).error(), Error::NodeCannotHost);
  write({ObjectKind::Cluster, ""}, "ClusterEnforcedAntiAffinity", number(0));
  EXPECT_NE(read(keys::run_group(id(), second))->big(value::kOnlineSince), 0u);
}

TEST_P(PropertyWritten, takes_a_disk_into_maintenance_until_it_fails_over) {
  const std::string group = make_group("Files", 1), disk = add(group, "Disk", "Physical Disk");
  const auto mode = [&] {
    std::uint32_t found = 0;
    EXPECT_EQ(run(context_, {keys::seq(id())},
                  [&](Transaction& tx) -> Status {
                    found = maintenance_mode(tx, id(), disk);
                    return {};
                  })
                  .error(),
              Error::None);
    return found;
  };
  ASSERT_EQ(online_group(context_, id(), group, {}).error(), Error::None);
  write({ObjectKind::Resource, disk}, kMaintenanceMode, number(1), false);
  EXPECT_EQ(mode(), 1u);
  ASSERT_EQ(move_group(context_, id(), group, {2}).error(), Error::None);
  EXPECT_EQ(mode(), 0u);
}

}  // namespace
}  // namespace clus::model::test
