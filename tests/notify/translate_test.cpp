// What is told of each kind of change: one row each.
#include "model/groups/group_dependencies.hpp"
#include "model/groups/group_sets.hpp"
#include "fixture.hpp"

namespace clus::notify::test {
namespace {

using T = NotifyTest;

struct TranslateRow {
  const char* name;
  std::function<void(T&)> before;          // of which nothing is told
  std::function<void(T&)> change;
  Texts expected;
};

void nothing(T&) {}

void write_group(T& t, const std::string& id, const std::string& name, std::uint32_t owner) {
  t.commit([&](Transaction& tx) {
    Record key{id, {}}, row;
    key.set_text("Name", name);
    row.set_number(model::value::kOwner, owner);
    tx.write(t.reg("Groups\\" + id), key);
    tx.write(keys::run_group(t.id(), id), row);
  });
}

void write_resource(T& t, const std::string& id, const std::string& name, const std::string& group) {
  t.commit([&](Transaction& tx) {
    Record key{id, {}}, parameters{"Parameters", {}}, row;
    key.set_text("Name", name);
    key.set_text("Type", "File Server");
    parameters.set_text("Share", "s");
    row.set_number(model::value::kState, 3);
    tx.write(t.reg("Resources\\" + id), key);
    tx.write(t.reg("Resources\\" + id + "\\Parameters"), parameters);
    tx.write(keys::run_resource(t.id(), id), row);
    t.edit(tx, t.reg(group), [&](Record& record) {
      auto contains = record.list("Contains");
      contains.push_back(id);
      record.set_list("Contains", contains);
    });
  });
}

void set_states(T& t, ResourceState address, ResourceState name) {
  t.commit([&](Transaction& tx) {
    t.set_state(tx, t.plan_.address_ids[0], address);
    t.set_state(tx, t.plan_.name_resource_id, name);
  });
}

void set_owner(T& t, const std::string& group, std::uint32_t owner) {
  t.commit([&](Transaction& tx) {
    t.edit(tx, keys::run_group(t.id(), group), [&](Record& row) { row.set_number(model::value::kOwner, owner); });
  });
}

void set_node_row(T& t, const std::function<void(Record&)>& how, std::uint32_t number = 2) {
  t.commit([&](Transaction& tx) { t.edit(tx, keys::run_node(t.id(), number), how); });
}

void make_set(T& t, const std::string& name) {
  const auto id = model::create_group_set(t.context_, t.id(), name);
  EXPECT_EQ(id.error(), Error::None);
  t.set_ids[name] = *id;
}

void core_in_x(T& t) {
  make_set(t, "X");
  EXPECT_TRUE(model::add_group_to_set(t.context_, t.id(), t.set_id("X"), t.plan_.core_group_id));
}

void storage_in_y(T& t) {
  core_in_x(t);
  make_set(t, "Y");
  EXPECT_TRUE(model::add_group_to_set(t.context_, t.id(), t.set_id("Y"), t.plan_.storage_group_id));
}

const TranslateRow kTranslateRows[] = {
    // ---- nodes
    {"paused_node_changes_its_state", nothing, [](T& t) { (void)model::pause_node(t.context_, t.id(), 2); },
     {"NODE_STATE | node STATE: N2", "- | cluster MEMBERSHIP: "}},
    {"resumed_node_changes_its_state", [](T& t) { (void)model::pause_node(t.context_, t.id(), 2); },
     [](T& t) { (void)model::resume_node(t.context_, t.id(), 2); },
     {"NODE_STATE | node STATE: N2", "- | cluster MEMBERSHIP: "}},
    {"node_that_goes_down_changes_the_membership", nothing,
     [](T& t) { set_node_row(t, [](Record& row) { row.set_number(model::value::kState, 1); }); },
     {"NODE_STATE | node STATE: N2", "INTERFACE_STATE | interface STATE: N2 - Ethernet in N2",
      "- | cluster MEMBERSHIP: "}},
    {"last_node_that_goes_down_takes_the_networks_with_it",
     [](T& t) { set_node_row(t, [](Record& row) { row.set_number(model::value::kState, 1); }, 1); },
     [](T& t) { set_node_row(t, [](Record& row) { row.set_number(model::value::kState, 1); }); },
     {"NODE_STATE | node STATE: N2", "INTERFACE_STATE | interface STATE: N2 - Ethernet in N2",
      "NETWORK_STATE | network STATE: Cluster Network 1", "- | cluster MEMBERSHIP: "}},
    {"row_of_a_node_with_another_due_time_is_no_event", nothing,
     [](T& t) { set_node_row(t, [](Record& row) { row.set_big(model::value::kDue, 12345); }); }, {}},
    {"node_that_is_added_brings_its_interfaces", nothing,
     [](T& t) { (void)model::add_member(t.context_, t.id(), "attempt", "N3"); },
     {"NODE_ADDED | cluster NODE_ADDED: N3", "INTERFACE_ADDED | node INTERFACE_ADDED: N3 - Ethernet"}},
    {"added_node_that_is_up_changes_the_membership",
     [](T& t) { (void)model::add_member(t.context_, t.id(), "attempt", "N3"); },
     [](T& t) { (void)model::member_up(t.context_, t.id(), "attempt", 3); },
     {"NODE_STATE | node STATE: N3", "INTERFACE_STATE | interface STATE: N3 - Ethernet in 3",
      "- | cluster MEMBERSHIP: "}},
    {"evicted_node_takes_its_interfaces_and_leaves_its_groups", nothing,
     [](T& t) {
       (void)model::remove_member(t.context_, t.id(), 1);
     },
     {"INTERFACE_DELETED | interface DELETED: N1 - Ethernet in N1", "NODE_DELETED | node DELETED: N1",
      "- | cluster MEMBERSHIP: ", "- | group OWNER_NODE: Cluster Group in N2", "- | node GROUP_LOST: N1",
      "- | node GROUP_GAINED: N2", "- | group OWNER_NODE: Available Storage in N2", "- | node GROUP_LOST: N1",
      "- | node GROUP_GAINED: N2", "GROUP_STATE | group STATE: Cluster Group in N2",
      "GROUP_STATE | group STATE: Available Storage in N2"}},
    {"value_of_a_node_is_a_common_property", nothing, [](T& t) { t.set_text("Nodes\\1", "Description", "d"); },
     {"NODE_PROPERTY | node COMMON: N1"}},
    {"parameters_of_a_node_are_private_properties", nothing,
     [](T& t) { t.set_value("Nodes\\1\\Parameters", "p", "1"); }, {"NODE_PROPERTY | node PRIVATE: N1"}},

    // ---- groups
    {"group_that_is_added", nothing, [](T& t) { write_group(t, "g1", "G1", 2); },
     {"GROUP_ADDED | cluster GROUP_ADDED: G1 in N2"}},
    {"group_that_is_deleted", [](T& t) { write_group(t, "g1", "G1", 2); },
     [](T& t) {
       t.commit([&](Transaction& tx) {
         tx.erase(t.reg("Groups\\g1"));
         tx.erase(keys::run_group(t.id(), "g1"));
       });
     },
     {"GROUP_DELETED | group DELETED: G1 in N2"}},
    {"group_with_another_name_is_called_by_it", nothing, [](T& t) { t.set_text(t.storage(), "Name", "S"); },
     {"GROUP_PROPERTY | group COMMON: S in N1"}},
    {"preferred_owners_of_a_group", nothing,
     [](T& t) { t.edit_key(t.core(), [](Record& key) { key.set_list("PreferredOwners", {"2"}); }); },
     {"GROUP_PROPERTY | group PREFERRED_OWNERS: Cluster Group in N1"}},
    {"several_properties_at_once_are_one_event_of_the_first_kind", nothing,
     [](T& t) {
       t.edit_key(t.core(), [](Record& key) {
         key.set_list("PreferredOwners", {"2"});
         key.set_text("Description", "d");
       });
     },
     {"GROUP_PROPERTY | group COMMON: Cluster Group in N1", "- | group PREFERRED_OWNERS: Cluster Group in N1"}},
    {"parameters_of_a_group_are_private_properties", nothing,
     [](T& t) { t.set_value(t.storage() + "\\Parameters", "p", "1"); },
     {"GROUP_PROPERTY | group PRIVATE: Available Storage in N1"}},
    {"key_below_a_group_that_is_not_its_parameters_is_none_of_it", nothing,
     [](T& t) { t.set_value(t.storage() + "\\Other", "p", "1"); }, {}},
    {"group_that_moves_changes_hands", nothing, [](T& t) { set_owner(t, t.plan_.storage_group_id, 2); },
     {"- | group OWNER_NODE: Available Storage in N2", "- | node GROUP_LOST: N1", "- | node GROUP_GAINED: N2",
      "GROUP_STATE | group STATE: Available Storage in N2"}},
    {"group_that_is_left_without_a_node_is_gained_by_none", nothing,
     [](T& t) { set_owner(t, t.plan_.storage_group_id, 0); },
     {"- | group OWNER_NODE: Available Storage", "- | node GROUP_LOST: N1",
      "GROUP_STATE | group STATE: Available Storage"}},

    // ---- resources, and the state of groups that follows from theirs
    {"provider_that_is_offline_leaves_the_state_of_the_group", nothing,
     [](T& t) { set_states(t, ResourceState::Offline, ResourceState::Online); },
     {"RESOURCE_STATE | resource STATE: Cluster IP Address of IP Address in Cluster Group"}},
    {"resource_at_the_top_decides_the_state_of_the_group",
     [](T& t) { set_states(t, ResourceState::Offline, ResourceState::Online); },
     [](T& t) { set_states(t, ResourceState::Online, ResourceState::Offline); },
     {"RESOURCE_STATE | resource STATE: Cluster IP Address of IP Address in Cluster Group",
      "RESOURCE_STATE | resource STATE: Cluster Name of Network Name in Cluster Group",
      "GROUP_STATE | group STATE: Cluster Group in N1"}},
    {"row_of_a_resource_with_the_same_state_is_no_event", nothing,
     [](T& t) {
       t.commit([&](Transaction& tx) {
         t.edit(tx, keys::run_resource(t.id(), t.plan_.name_resource_id),
                [](Record& row) { row.set_number(model::value::kStatus, 5); });
       });
     },
     {}},
    {"resource_that_is_added_to_a_group", nothing, [](T& t) { write_resource(t, "r1", "R1", t.storage()); },
     {"RESOURCE_ADDED | group RESOURCE_ADDED: R1 in N1",
      "GROUP_PROPERTY | group RESOURCE_GAINED: Available Storage in N1"}},
    {"resource_that_is_deleted_is_lost_by_its_group", [](T& t) { write_resource(t, "r1", "R1", t.storage()); },
     [](T& t) {
       t.commit([&](Transaction& tx) {
         tx.erase(t.reg("Resources\\r1"));
         tx.erase(t.reg("Resources\\r1\\Parameters"));
         tx.erase(keys::run_resource(t.id(), "r1"));
         t.edit(tx, t.reg(t.storage()), [](Record& record) { record.set_list("Contains", {}); });
       });
     },
     {"GROUP_PROPERTY | group RESOURCE_LOST: Available Storage in N1",
      "RESOURCE_DELETED | resource DELETED: R1 of File Server in Available Storage"}},
    {"resource_that_moves_changes_both_groups", nothing,
     [](T& t) {
       t.commit([&](Transaction& tx) {
         t.edit(tx, t.reg(t.core()), [&](Record& key) { key.set_list("Contains", {t.plan_.name_resource_id}); });
         t.edit(tx, t.reg(t.storage()), [&](Record& key) { key.set_list("Contains", {t.plan_.address_ids[0]}); });
       });
     },
     {"GROUP_PROPERTY | group RESOURCE_LOST: Cluster Group in N1",
      "GROUP_PROPERTY | group RESOURCE_GAINED: Available Storage in N1",
      "- | resource OWNER_GROUP: Cluster IP Address of IP Address in Available Storage",
      "GROUP_STATE | group STATE: Available Storage in N1"}},
    {"possible_owners_of_a_resource", nothing,
     [](T& t) { t.edit_key(t.address(), [](Record& key) { key.set_list("PossibleOwners", {"1"}); }); },
     {"RESOURCE_PROPERTY | resource POSSIBLE_OWNERS: Cluster IP Address of IP Address in Cluster Group"}},
    {"parameters_of_a_resource_are_private_properties", nothing,
     [](T& t) { t.set_text(t.address() + "\\Parameters", "Address", "10.0.0.11"); },
     {"RESOURCE_PROPERTY | resource PRIVATE: Cluster IP Address of IP Address in Cluster Group"}},
    {"dependencies_tell_both_sides", nothing,
     [](T& t) { t.set_text("Dependencies", t.plan_.name_resource_id, ""); },
     {"RESOURCE_PROPERTY | resource DEPENDENCIES: Cluster Name of Network Name in Cluster Group",
      "- | resource DEPENDENTS: Cluster IP Address of IP Address in Cluster Group"}},

    // ---- types, networks, interfaces
    {"type_that_is_added", nothing, [](T& t) { t.make_key("ResourceTypes\\My Type", "My Type"); },
     {"TYPE_ADDED | cluster TYPE_ADDED: My Type"}},
    {"type_that_is_deleted", nothing,
     [](T& t) { t.commit([&](Transaction& tx) { tx.erase(t.reg("ResourceTypes\\MSMQ")); }); },
     {"TYPE_DELETED | type DELETED: MSMQ"}},
    {"value_of_a_type_is_a_common_property", nothing, [](T& t) { t.set_text("ResourceTypes\\MSMQ", "DllName", "x.dll"); },
     {"TYPE_PROPERTY | type COMMON: MSMQ"}},
    {"possible_owners_of_a_type", nothing,
     [](T& t) { t.edit_key("ResourceTypes\\MSMQ", [](Record& key) { key.set_list("PossibleOwners", {"1"}); }); },
     {"TYPE_PROPERTY | type POSSIBLE_OWNERS: MSMQ"}},
    {"network_that_is_added", nothing, [](T& t) { t.make_key("Networks\\n9", "n9"); },
     {"NETWORK_ADDED | cluster NETWORK_ADDED: "}},
    {"network_with_another_name", nothing, [](T& t) { t.set_text(t.network(), "Name", "LAN"); },
     {"NETWORK_PROPERTY | network COMMON: LAN"}},
    {"interface_with_a_description", nothing, [](T& t) { t.set_text(t.interface(), "Description", "d"); },
     {"INTERFACE_PROPERTY | interface COMMON: N1 - Ethernet in N1"}},

    // ---- group sets; in the rows the core group is in X
    {"set_that_is_added_is_told_by_its_properties", nothing, [](T& t) { make_set(t, "X"); }, {"- | set COMMON: X"}},
    {"set_that_is_deleted", [](T& t) { make_set(t, "X"); },
     [](T& t) { (void)model::delete_group_set(t.context_, t.id(), t.set_id("X")); }, {"- | set DELETED: X"}},
    {"value_of_a_set_is_a_common_property", [](T& t) { make_set(t, "X"); },
     [](T& t) { t.set_text("GroupSets\\" + t.set_id("X"), "Description", "d"); }, {"- | set COMMON: X"}},
    {"parameters_of_a_set_are_private_properties", [](T& t) { make_set(t, "X"); },
     [](T& t) { t.set_value("GroupSets\\" + t.set_id("X") + "\\Parameters", "p", "1"); }, {"- | set PRIVATE: X"}},
    {"group_that_joins_a_set", [](T& t) { make_set(t, "X"); },
     [](T& t) { (void)model::add_group_to_set(t.context_, t.id(), t.set_id("X"), t.plan_.storage_group_id); },
     {"- | set GROUP_ADDED: Available Storage in X"}},
    {"group_that_joins_a_set_may_change_its_state", [](T& t) { make_set(t, "X"); },
     [](T& t) { (void)model::add_group_to_set(t.context_, t.id(), t.set_id("X"), t.plan_.core_group_id); },
     {"- | set GROUP_ADDED: Cluster Group in X", "- | set STATE: X"}},
    {"group_that_leaves_a_set", core_in_x,
     [](T& t) { (void)model::remove_group_from_set(t.context_, t.id(), t.plan_.core_group_id); },
     {"- | set GROUP_REMOVED: Cluster Group in X", "- | set STATE: X"}},
    {"state_of_a_group_is_that_of_its_set_too", core_in_x,
     [](T& t) { set_states(t, ResourceState::OnlinePending, ResourceState::Online); },
     {"RESOURCE_STATE | resource STATE: Cluster IP Address of IP Address in Cluster Group",
      "GROUP_STATE | group STATE: Cluster Group in N1", "- | set STATE: X"}},
    {"state_of_a_group_that_leaves_the_set_as_it_is",
     [](T& t) {
       core_in_x(t);
       set_states(t, ResourceState::Failed, ResourceState::Offline);
     },
     [](T& t) { set_states(t, ResourceState::Offline, ResourceState::Offline); },
     {"RESOURCE_STATE | resource STATE: Cluster IP Address of IP Address in Cluster Group",
      "GROUP_STATE | group STATE: Cluster Group in N1"}},
    {"count_of_a_set_may_change_its_state",
     [](T& t) {
       core_in_x(t);
       (void)model::add_group_to_set(t.context_, t.id(), t.set_id("X"), t.plan_.storage_group_id);
     },
     [](T& t) {
       t.edit_key("GroupSets\\" + t.set_id("X"), [](Record& key) { key.set_number("StartupCount", 1); });
     },
     {"- | set COMMON: X", "- | set STATE: X"}},
    {"dependencies_of_sets_tell_both_sides", storage_in_y,
     [](T& t) {
       (void)model::add_group_dependency(t.context_, t.id(), {true, t.set_id("Y")}, {true, t.set_id("X")});
     },
     {"- | set DEPENDENCIES: Y", "- | set DEPENDENTS: X"}},
    {"dependencies_of_a_group_are_a_property_of_it", core_in_x,
     [](T& t) {
       (void)model::add_group_dependency(t.context_, t.id(), {false, t.plan_.storage_group_id}, {true, t.set_id("X")});
     },
     {"- | set DEPENDENTS: X", "GROUP_PROPERTY | group COMMON: Available Storage in N1"}},
    {"dependencies_on_other_clusters_are_dependencies", core_in_x,
     [](T& t) {
       t.edit_key("GroupSets\\" + t.set_id("X"), [](Record& key) { key.set_list("CrossClusterProviders", {"C2\\Z"}); });
     },
     {"- | set DEPENDENCIES: X"}},

    // ---- the cluster
    {"value_of_the_root_is_a_common_property", nothing, [](T& t) { t.set_text("", "Description", "d"); },
     {"CLUSTER_PROPERTY | cluster COMMON: C1"}},
    {"parameters_of_the_root_are_private_properties", nothing, [](T& t) { t.set_value("Parameters", "p", "1"); },
     {"CLUSTER_PROPERTY | cluster PRIVATE: C1"}},
    {"cluster_with_another_name_is_called_by_it", nothing, [](T& t) { t.set_text("", "ClusterName", "C2"); },
     {"CLUSTER_PROPERTY | cluster RENAME: C2"}},
    {"key_of_nobody_is_an_event_of_the_registry_alone", nothing, [](T& t) { t.set_value("Own\\Key", "v", "1"); }, {}},
    {"cluster_that_is_destroyed_tells_nothing_else", nothing,
     [](T& t) {
       (void)model::condemn(t.context_, t.id(), "attempt");
       (void)model::forget_condemned(t.context_, t.id(), "attempt");
     },
     {"CLUSTER_STATE | cluster STATE: C1"}},
};

// All that the follower has to say.
std::vector<Event> told(Follower& follower) {
  std::vector<Event> events;
  for (auto step = follower.next(0); step; step = follower.next(0))
    events.insert(events.end(), step->events.begin(), step->events.end());
  return events;
}

class Translate : public NotifyTest, public testing::WithParamInterface<TranslateRow> {};

TEST_P(Translate, tells) {
  GetParam().before(*this);
  auto follower = Follower::begin(source(), {.groups = true});
  ASSERT_EQ(follower.error(), Error::None);
  GetParam().change(*this);
  EXPECT_EQ(texts(told(**follower)), GetParam().expected);
}
INSTANTIATE_TEST_SUITE_P(rows, Translate, testing::ValuesIn(kTranslateRows), [](const auto& row) { return row.param.name; });

// ---- what a row cannot say ------------------------------------------------------------------------------------------

TEST_F(NotifyTest, membership_tells_who_is_up_and_whether_they_have_quorum) {
  auto follower = *Follower::begin(source(), {.groups = true});
  const auto told_after = [&](Status (*change)(model::Context, const std::string&)) {
    EXPECT_EQ(change(context_, plan_.cluster_id).error(), Error::None);
    std::vector<std::string> infos;
    std::uint32_t bits = 0;
    for (const auto& event : told(*follower)) {
      if (event.flag == cluster_flag::kMembership && event.type == ObjectType::Cluster) infos.push_back(event.buffer);
      if (event.type == ObjectType::Cluster || event.type == ObjectType::Quorum) bits |= event.change;
    }
    EXPECT_EQ(infos.size(), 1u);
    return std::pair(infos.empty() ? std::string() : infos.front(), bits);
  };
  EXPECT_EQ(told_after(model::cut_quorum), (std::pair(std::string(12, '\0'), change::kQuorumState | change::kClusterState)));
  EXPECT_EQ(told_after(model::restore_quorum),
            (std::pair(std::string("\1\0\0\0\2\0\0\0\1\2\0\0", 12), change::kQuorumState | change::kClusterReconnect)));
}

TEST_F(NotifyTest, membership_has_a_byte_for_each_node_that_is_up) {
  std::vector<std::string> nodes;
  for (int i = 1; i <= 40; ++i) nodes.push_back("M" + std::to_string(i));
  const auto plan = make(plan_of("C2", nodes));
  auto follower = *Follower::begin({inner(), plan.cluster_id, [] { return std::nullopt; }}, {.cluster = true});
  (void)model::add_member(context_, plan.cluster_id, "attempt", "M41");
  (void)model::member_up(context_, plan.cluster_id, "attempt", 41);
  const auto events = told(*follower);
  ASSERT_FALSE(events.empty());
  EXPECT_EQ(events.back().flag, cluster_flag::kMembership);
  std::string info("\1\0\0\0\x29\0\0\0", 8);
  for (char node = 1; node <= 41; ++node) info += node;
  EXPECT_EQ(events.back().buffer, info);
}

TEST_F(NotifyTest, subjects_are_what_registrations_for_one_object_are_compared_with) {
  auto follower = *Follower::begin(source(), {.groups = true});
  write_resource(*this, "r1", "R1", storage());
  const auto events = told(*follower);
  ASSERT_EQ(events.size(), 2u);
  EXPECT_EQ(events[0].subject, plan_.storage_group_id);
  EXPECT_EQ(events[0].id, "r1");
  EXPECT_EQ(events[0].parent_id, "1");
}

TEST_F(NotifyTest, idle_follower_needs_no_history_to_derive_properties) {
  auto follower = *Follower::begin(source(), {.groups = true, .derived = true});
  make(plan_of("C2", {"N8"}));
  EXPECT_EQ(texts(told(*follower)), Texts{});
  ASSERT_TRUE(inner().compact(*inner().catch_up()));
  set_text("", "Description", "d");
  EXPECT_EQ(texts(told(*follower)), Texts{"CLUSTER_PROPERTY | cluster COMMON: C1"});
}

TEST_F(NotifyTest, cluster_that_is_still_being_created_can_be_followed) {
  const auto plan = plan_of("C2", {"N8", "N9"}, {model::test::v4("10.0.1.10", "10.0.1.0")});
  EXPECT_EQ(model::reserve(context_, plan).error(), Error::None);
  EXPECT_EQ(Follower::begin({inner(), plan.cluster_id, {}}, {.groups = true}).error(), Error::RpcServerUnavailable);
  EXPECT_EQ(model::form(context_, plan, all_up(plan)).error(), Error::None);
  auto follower = *Follower::begin({inner(), plan.cluster_id, {}}, {.groups = true});
  EXPECT_EQ(model::complete(context_, plan, all_up(plan)).error(), Error::None);
  const auto all = texts(told(*follower));
  EXPECT_EQ(std::count(all.begin(), all.end(), "GROUP_ADDED | cluster GROUP_ADDED: Cluster Group in N1"), 1);
  EXPECT_EQ(std::count(all.begin(), all.end(), "TYPE_ADDED | cluster TYPE_ADDED: Generic Service"), 1);
  EXPECT_EQ(std::count(all.begin(), all.end(), "RESOURCE_ADDED | group RESOURCE_ADDED: Cluster Name in N1"), 1);
  EXPECT_EQ(std::count(all.begin(), all.end(), "GROUP_STATE | group STATE: Cluster Group in N1"), 1) << "it begins online";
}

}  // namespace
}  // namespace clus::notify::test
