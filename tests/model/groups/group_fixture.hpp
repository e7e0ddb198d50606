#pragma once
// Clusters with groups, each of one resource, and sets of them. Ids are told by their names.
#include "../fixture.hpp"
#include "model/groups/group_dependencies.hpp"
#include "model/groups/group_sets.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model::test {

class GroupTest : public ModelTest {
 protected:
  using Names = std::vector<std::string>;

  struct Cluster {
    std::string id;
    std::map<std::string, std::string> ids;  // by name, of groups and sets
  };

  Cluster cluster(const std::string& name, const std::string& node) {
    return {make(plan_of(name, {node})).cluster_id, {}};
  }

  void change(const Cluster& in, const std::function<void(Transaction&)>& body) {
    const Status done = run(context_, {keys::seq(in.id)}, [&](Transaction& tx) -> Status {
      body(tx);
      return {};
    });
    EXPECT_EQ(done.error(), Error::None);
  }

  static std::string group_key(const Cluster& in, const std::string& id) { return keys::reg(in.id, "Groups\\" + id); }
  static std::string set_key(const Cluster& in, const std::string& id) { return keys::reg(in.id, "GroupSets\\" + id); }

  void make_groups(Cluster& in, const Names& names) {
    for (const std::string& name : names) {
      const std::string id = make_guid(clock_, random_), resource = make_guid(clock_, random_);
      change(in, [&](Transaction& tx) {
        Record key{id, {}};
        key.set_text("Name", name);
        key.set_list("Contains", {resource});
        write_object(tx, in.id, ObjectKind::Group, key);
        tx.write(keys::run_group(in.id, id), Record{});
        tx.write(keys::run_resource(in.id, resource), Record{});
      });
      in.ids[name] = id;
    }
  }

  void make_set(Cluster& in, const std::string& name, const Names& groups,
                const std::function<void(Record&)>& with = {}) {
    const auto id = create_group_set(context_, in.id, name);
    ASSERT_EQ(id.error(), Error::None) << name;
    in.ids[name] = *id;
    for (const std::string& group : groups)
      EXPECT_EQ(add_group_to_set(context_, in.id, *id, in.ids.at(group)).error(), Error::None) << group;
    if (with) edit_set(in, name, with);
  }

  void edit_set(const Cluster& in, const std::string& name, const std::function<void(Record&)>& how) {
    change(in, [&](Transaction& tx) {
      auto key = *tx.read(set_key(in, in.ids.at(name)));
      how(key);
      tx.write(set_key(in, in.ids.at(name)), key);
    });
  }

  void set_state(const Cluster& in, const std::string& group, ResourceState state, std::int64_t since_ms = 0) {
    change(in, [&](Transaction& tx) {
      const std::string id = in.ids.at(group);
      for (const std::string& resource : tx.read(group_key(in, id))->list("Contains")) {
        Record row;
        row.set_number(value::kState, static_cast<std::uint32_t>(state));
        tx.write(keys::run_resource(in.id, resource), row);
      }
      Record row;
      row.set_big(value::kOnlineSince, static_cast<std::uint64_t>(since_ms));
      tx.write(keys::run_group(in.id, id), row);
    });
  }

  static std::string name_of(const Cluster& in, const std::string& id) {
    for (const auto& [name, each] : in.ids)
      if (each == id) return name;
    return id;
  }

  // "A B" of the ids of groups, in their order.
  static std::string names_of(const Cluster& in, const Names& ids) {
    std::string text;
    for (const std::string& id : ids) text += (text.empty() ? "" : " ") + name_of(in, id);
    return text;
  }

  std::string groups_of(const Cluster& in, const std::string& set) {
    const auto key = read(set_key(in, in.ids.at(set)));
    return key ? names_of(in, key->list("Contains")) : "(gone)";
  }
};

}  // namespace clus::model::test
