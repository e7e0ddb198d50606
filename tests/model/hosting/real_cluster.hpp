#pragma once
// A real cluster of three machines whose runners are the test. Its address and name are online on N1, and so will be the
// group Web with its resource App.
#include "../fixture.hpp"
#include "model/catalog/private_properties.hpp"
#include "model/cluster/machine_nodes.hpp"
#include "model/groups/groups.hpp"
#include "model/hosting/assignments.hpp"
#include "model/hosting/settle.hpp"
#include "model/properties/properties.hpp"
#include "model/resources/resources.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/resources/order_rows.hpp"

namespace clus::model::test {

class RealCluster : public ModelTest {
 protected:
  using S = ResourceState;
  using Task = failover::Task;

  RealCluster() {
    for (const Shift& shift : {n1_, n2_, n3_}) {
      put(keys::alive(shift.machine), encode_alive(shift.machine, {}));
      put(keys::shift(shift.machine), encode_shift(shift));
    }
    plan_ = plan_of("C1", {"N1", "N2", "N3"}, {v4("10.0.0.50", "10.0.0.0")});
    plan_.of_machines = true;
    cluster_ = plan_.cluster_id;
    plan_.given = reserve(context_, plan_)->given;
    edit(keys::cluster(cluster_), [](Record& row) { row.set_number(kRealValue, 1); });
    EXPECT_EQ(form(context_, plan_, all_up(plan_)).error(), Error::None);
    EXPECT_EQ(complete(context_, plan_, all_up(plan_)).error(), Error::None);
    keep();
    address_ = plan_.address_ids.front();
    EXPECT_EQ(obey(n1_), 2);
    group_ = *create_group(context_, cluster_, "Web", 9'999, 1);
    app_ = add("App");
  }

  void put(const std::string& key, const std::string& bytes) {
    EXPECT_TRUE(inner().txn({.then = {store::Put{key, bytes}}}));
  }
  void edit(const std::string& key, const std::function<void(Record&)>& how) {
    Record record = read(key).value_or(Record{});
    how(record);
    put(key, encode(record));
  }
  std::string add(const std::string& name, const std::string& type = "Generic Service") {
    return *create_resource(context_, cluster_, group_, name, type, false);
  }
  Error set(const std::string& id, const std::string& name, const std::string& text) {
    const ListedProperty property{name, {{syntax::kListValue | 3, text_bytes(text)}}};
    return set_properties(context_, cluster_, {ObjectKind::Resource, id}, false, {property}, false).error();
  }
  Record parameters(const std::string& id) { return *read(keys::reg_parameters(cluster_, id)); }
  failover::Resource stored(const std::string& id) { return running_in(*read(keys::run_resource(cluster_, id))); }

  void pass(Millis ms) {
    clock_.now_ms += ms;
    EXPECT_EQ(settle_groups(context_, cluster_).error(), Error::None);
  }
  // Takes one step of the keeper, and returns how many nodes that concerns.
  std::size_t keep() {
    const ClusterView view = view_of(plan_);
    return follow_machines(context_, view, [](auto&&...) { return true; })->size();
  }

  Assignments assignments(const Shift& shift) { return *read_assignments(context_, shift); }
  // Its order is 0 if there is none.
  Assignment assignment(const Shift& shift, const std::string& id) {
    for (const Assignment& each : assignments(shift).assignments)
      if (each.resource_id == id) return each;
    return {};
  }
  Error say(const Shift& shift, const Assignment& assignment, Error status = Error::None, const std::string& why = {}) {
    return answer(context_, shift, assignment, {{assignment.order, status, why}}).error();
  }
  // Lets all orders of a shift succeed, and returns their number.
  int obey(const Shift& shift) {
    for (int count = 0;; ++count) {
      const std::vector<Assignment> all = assignments(shift).assignments;
      const auto open =
          std::find_if(all.begin(), all.end(), [](const Assignment& each) { return each.task != Task::None; });
      if (open == all.end() || count == 100) return count;
      EXPECT_EQ(say(shift, *open), Error::None);
    }
  }
  Assignment start_app() {
    EXPECT_EQ(online_group(context_, cluster_, group_, {}).error(), Error::IoPending);
    return assignment(n1_, app_);
  }

  const Shift n1_{"N1", "first", true}, n2_{"N2", "second", true}, n3_{"N3", "third", true};
  Plan plan_;
  std::string cluster_, address_, group_, app_;
};

}  // namespace clus::model::test
