#include "model/top/rename.hpp"
#include "model/state/objects/object_names.hpp"

#include "model/groups/groups.hpp"
#include "../../registry_fixture.hpp"

namespace clus::model {
namespace {

using namespace test;
using namespace std::string_literals;

class ObjectNames : public RegistryTest {
 protected:
  std::string find(ObjectKind kind, const std::string& text) {
    const auto found = find_object(context_, id(), kind, text);
    if (!found) return "error " + std::to_string(to_win32(found.error()));
    return *found ? (*found)->name : "none";
  }

  Error call(const std::string& group_id, const std::string& name) {     // as a program does that writes the registry
    Record named;
    named.set_text("Name", name);
    return set(made("Groups\\" + group_id), "Name", named.values[0].data, ValueType::Text);
  }

  std::size_t rows() { return inner().range(store::below("c/" + id() + "/called/"))->kvs.size(); }
};

TEST_F(ObjectNames, lead_to_the_object_in_any_case) {
  EXPECT_EQ(find(ObjectKind::Group, "cluster GROUP"), plan_.core_group_id);
  EXPECT_EQ(find(ObjectKind::Resource, "Cluster Name"), plan_.name_resource_id);
  EXPECT_EQ(find(ObjectKind::Network, "CLUSTER NETWORK 1"), plan_.networks[0].id);
  EXPECT_EQ(find(ObjectKind::Interface, "n2 - ethernet"), plan_.interface_ids[1]);
  EXPECT_EQ(find(ObjectKind::ResourceType, "physical disk"), "Physical Disk");
}

TEST_F(ObjectNames, give_way_to_an_id_in_any_case) {
  EXPECT_EQ(find(ObjectKind::Group, fold_case(plan_.core_group_id)), plan_.core_group_id);
  EXPECT_EQ(call(plan_.storage_group_id, plan_.core_group_id), Error::None);
  EXPECT_EQ(find(ObjectKind::Group, plan_.core_group_id), plan_.core_group_id);
}

TEST_F(ObjectNames, find_nothing_else) {
  for (const std::string& text : {"Cluster Grou"s, "Cluster Group 2"s, ""s, plan_.name_resource_id, "Cluster Name"s,
                                  plan_.core_group_id + "\\Mine", "\\"s, "Cluster Group\x01"s})
    EXPECT_EQ(find(ObjectKind::Group, text), "none") << text;
  made("Groups\\" + plan_.core_group_id + "\\Mine");
  EXPECT_EQ(find(ObjectKind::Group, plan_.core_group_id + "\\Mine"), "none");
}

TEST_F(ObjectNames, follow_a_new_name_at_once) {
  ASSERT_TRUE(rename_group(context_, id(), plan_.core_group_id, "Core"));
  EXPECT_EQ(find(ObjectKind::Group, "core"), plan_.core_group_id);
  EXPECT_EQ(find(ObjectKind::Group, "Cluster Group"), "none");
  ASSERT_TRUE(rename_group(context_, id(), plan_.core_group_id, "CORE"));
  EXPECT_EQ(find(ObjectKind::Group, "core"), plan_.core_group_id);
}

TEST_F(ObjectNames, follow_what_is_written_into_the_registry) {
  EXPECT_EQ(call(plan_.core_group_id, "Other"), Error::None);
  EXPECT_EQ(find(ObjectKind::Group, "other"), plan_.core_group_id);
  EXPECT_EQ(find(ObjectKind::Group, "Cluster Group"), "none");
  EXPECT_EQ(create_group(context_, id(), "OTHER", 0, 1).error(), Error::ObjectAlreadyExists);
  EXPECT_EQ(unset(made("Groups\\" + fold_case(plan_.core_group_id)), "NAME"), Error::None);
  EXPECT_EQ(find(ObjectKind::Group, "other"), "none");
  EXPECT_TRUE(create_group(context_, id(), "OTHER", 0, 1));
}

TEST_F(ObjectNames, are_unique_where_the_registry_has_not_been_told_otherwise) {
  const auto group = create_group(context_, id(), "G", 0, 1);
  ASSERT_TRUE(group);
  EXPECT_EQ(create_group(context_, id(), "g", 0, 1).error(), Error::ObjectAlreadyExists);
  EXPECT_EQ(rename_group(context_, id(), *group, "cluster group").error(), Error::AlreadyExists);
  EXPECT_EQ(call(*group, "Cluster Group"), Error::None);
  EXPECT_EQ(rename_group(context_, id(), *group, "CLUSTER group").error(), Error::AlreadyExists);
  EXPECT_TRUE(delete_group(context_, id(), *group));
  EXPECT_EQ(find(ObjectKind::Group, "Cluster Group"), plan_.core_group_id);
}

TEST_F(ObjectNames, are_not_the_id_of_another) {
  const auto group = create_group(context_, id(), "G", 0, 1);
  ASSERT_TRUE(group);
  EXPECT_EQ(create_group(context_, id(), plan_.core_group_id, 0, 1).error(), Error::ObjectAlreadyExists);
  EXPECT_EQ(rename_group(context_, id(), *group, plan_.core_group_id).error(), Error::AlreadyExists);
  EXPECT_TRUE(rename_group(context_, id(), *group, *group));
  EXPECT_EQ(find(ObjectKind::Group, *group), *group);
}

TEST_F(ObjectNames, are_as_long_as_any_value_in_the_registry) {
  const std::size_t before = rows();
  for (const char letter : {'a', 'b'}) EXPECT_EQ(call(plan_.core_group_id, std::string(1'900'000, letter)), Error::None);
  EXPECT_EQ(rows(), before - 1) << "nobody can open it by that name";
  EXPECT_EQ(call(plan_.core_group_id, std::string(260, 'a')), Error::None);
  EXPECT_EQ(find(ObjectKind::Group, std::string(260, 'A')), plan_.core_group_id);
}

TEST_F(ObjectNames, leave_nothing_behind_when_objects_go) {
  const std::size_t before = rows();
  const auto group = create_group(context_, id(), "G", 0, 1);
  ASSERT_TRUE(group);
  ASSERT_TRUE(rename_group(context_, id(), *group, "H"));
  EXPECT_EQ(call(*group, "I"), Error::None);
  EXPECT_EQ(rows(), before + 1);
  ASSERT_TRUE(delete_group(context_, id(), *group));
  EXPECT_EQ(rows(), before);
}

TEST_F(ObjectNames, say_when_the_record_is_damaged) {
  ASSERT_TRUE(inner().txn({.then = {store::Put{keys::reg(id(), "Groups\\" + plan_.core_group_id), "damaged"}}}));
  EXPECT_EQ(find(ObjectKind::Group, "Cluster Group"), "error 1392");
}

}  // namespace
}  // namespace clus::model
