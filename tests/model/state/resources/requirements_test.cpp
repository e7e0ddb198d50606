#include "model/state/resources/requirements.hpp"

#include "../../fixture.hpp"
#include "model/hosting/hosting.hpp"
#include "model/resources/dependencies.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

using Types = std::vector<std::string>;

struct RequirementsRow {
  const char* name;
  const char* type;
  Types providers;
  std::size_t lacks;
};

void PrintTo(const RequirementsRow& row, std::ostream* out) { *out << row.name; }

const RequirementsRow kRequirementsRows[] = {
    {"address_needs_nothing", "IP Address", {}, 0},
    {"name_needs_an_address", "Network Name", {}, 1},
    {"name_does_with_either_kind_of_address", "Network Name", {"IPv6 Address"}, 0},
    {"name_does_with_a_tunnel", "network name", {"ipv6 tunnel address"}, 0},
    {"name_does_not_do_with_a_disk", "Network Name", {"Physical Disk"}, 1},
    {"tunnel_needs_an_address_of_the_old_kind", "IPv6 Tunnel Address", {"IPv6 Address"}, 1},
    {"coordinator_needs_a_name_and_a_disk", "Distributed Transaction Coordinator", {"Network Name"}, 1},
    {"coordinator_has_both", "Distributed Transaction Coordinator", {"Physical Disk", "Network Name", "IP Address"}, 0},
    {"class_is_told_by_the_type", "DHCP Service", {"Physical Disk"}, 0},
    {"network_is_no_storage", "DHCP Service", {"IP Address"}, 1},
    {"type_of_others_may_be_of_any_class", "DHCP Service", {"Their Disk"}, 0},
    {"type_of_others_is_no_other_type", "Network Name", {"Their Address"}, 1},
    {"queue_lacks_two", "MSMQ", {}, 2},
    {"queue_lacks_what_is_missing", "MSMQ", {"Network Name"}, 1},
    {"queue_needs_no_coordinator", "MSMQ", {"Network Name", "Physical Disk"}, 0},
    {"spooler_lacks_a_disk", "Print Spooler", {"Network Name"}, 1},
};

class Lacking : public testing::TestWithParam<RequirementsRow> {};

TEST_P(Lacking, is_what_no_provider_meets) {
  const StandardType* type = find_standard_type(GetParam().type);
  ASSERT_NE(type, nullptr);
  EXPECT_EQ(lacking(*type, GetParam().providers).size(), GetParam().lacks);
}

INSTANTIATE_TEST_SUITE_P(rows, Lacking, testing::ValuesIn(kRequirementsRows), [](const auto& row) { return row.param.name; });

class Requirements : public test::ModelTest {
 protected:
  void SetUp() override { plan_ = make(plan_of("CL", {"N1"}, {test::v4("10.0.0.9", "10.0.0.0")})); }

  // As it is stored; nothing more is asked for here.
  std::string resource(const std::string& type) {
    const std::string id = make_guid(clock_, random_);
    EXPECT_TRUE(run(context_, {keys::seq(plan_.cluster_id)}, [&](Transaction& tx) -> Status {
      Record key{id, {}};
      key.set_text("Name", id);
      key.set_text("Type", type);
      tx.write(keys::reg(plan_.cluster_id, "Resources\\" + id), key);
      Record row;
      row.set_text(value::kGroup, plan_.core_group_id);
      tx.write(keys::run_resource(plan_.cluster_id, id), row);
      const std::string core = keys::reg_group(plan_.cluster_id, plan_.core_group_id);
      Record group = tx.read(core).value_or(Record{});
      auto members = group.list("Contains");
      members.push_back(id);
      group.set_list("Contains", members);
      tx.write(core, group);
      return {};
    }));
    return id;
  }

  Result<bool> has_all(const std::string& id) {
    Result<bool> has = false;
    EXPECT_TRUE(run(context_, {keys::seq(plan_.cluster_id)}, [&](Transaction& tx) -> Status {
      auto hosted = Hosting(tx, context_, plan_.cluster_id).load_resource_with_group(id);
      has = hosted ? Result<bool>(!hosted->resource().lacks_required) : hosted.error();
      return {};
    }));
    return has;
  }

  Plan plan_;
};

TEST_F(Requirements, are_met_by_the_resources_of_a_create) {
  EXPECT_TRUE(*has_all(plan_.name_resource_id));
  EXPECT_TRUE(*has_all(plan_.address_ids[0]));
}

TEST_F(Requirements, are_missed_when_the_dependency_goes) {
  ASSERT_TRUE(set_dependency_expression(context_, plan_.cluster_id, plan_.name_resource_id, ""));
  EXPECT_FALSE(*has_all(plan_.name_resource_id));
}

TEST_F(Requirements, are_also_met_through_others) {
  const std::string wins = resource("WINS Service"), disk = resource("Physical Disk");
  ASSERT_TRUE(add_dependency(context_, plan_.cluster_id, wins, plan_.name_resource_id));
  EXPECT_FALSE(*has_all(wins)) << "the address is there, the disk is not";
  ASSERT_TRUE(add_dependency(context_, plan_.cluster_id, wins, disk));
  EXPECT_TRUE(*has_all(wins));
}

TEST_F(Requirements, of_a_type_that_is_not_known_are_none) { EXPECT_TRUE(*has_all(resource("Their Type"))); }

TEST_F(Requirements, of_what_is_not_there_cannot_be_told) {
  EXPECT_EQ(has_all("no-such-resource").error(), refusal::kResourceGone);
}

}  // namespace
}  // namespace clus::model
