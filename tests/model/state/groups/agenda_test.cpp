#include "model/state/groups/agenda.hpp"

#include <algorithm>

#include "../../fixture.hpp"
#include "model/groups/groups.hpp"

namespace clus::model::test {
namespace {

class AgendaOrder : public ModelTest {
 protected:
  using Names = std::vector<std::string>;

  void add(const std::string& name) { ids_.push_back(*create_group(context_, plan_.cluster_id, name, 9'999, 1)); }

  void change(const std::function<void(Transaction&)>& body) {
    EXPECT_TRUE(run(context_, {keys::seq(plan_.cluster_id)}, [&](Transaction& tx) -> Status {
      body(tx);
      return {};
    }));
  }
  void change_last(const std::function<void(Record&)>& body) {
    change([&](Transaction& tx) {
      const std::string at = keys::reg_group(plan_.cluster_id, ids_.back());
      Record key = *tx.read(at);
      body(key);
      tx.write(at, key);
    });
  }

  // Puts all groups on the agenda for one moment, and returns their names in its order.
  Names order() {
    change([&](Transaction& tx) {
      for (const std::string& id : ids_) {
        Record row;
        Agenda(tx, plan_.cluster_id).put(row, id, 7'000);
      }
    });
    Names names;
    change([&](Transaction& tx) {
      for (const std::string& entry : Agenda(tx, plan_.cluster_id).due_by(7'000, 100)) {
        EXPECT_EQ(keys::agenda_time(entry), 7'000);
        EXPECT_LT(entry.size(), 1'000U);
        names.push_back(tx.read(keys::reg_group(plan_.cluster_id, keys::agenda_group(entry)))->text("Name"));
      }
    });
    return names;
  }

  const Plan plan_ = make(plan_of("C1", {"N1"}));
  std::vector<std::string> ids_{plan_.storage_group_id, plan_.core_group_id};
};

TEST_F(AgendaOrder, has_the_core_group_first_and_the_others_by_name) {
  for (const char* name : {"Web 2", "web", "b/c/d", "App"}) add(name);
  EXPECT_EQ(order(), (Names{"Cluster Group", "App", "Available Storage", "b/c/d", "web", "Web 2"}));
}

TEST_F(AgendaOrder, goes_by_priority_before_all_else) {
  add("Web");
  change_last([](Record& key) { key.set_number("Priority", 3'000); });
  EXPECT_EQ(order(), (Names{"Web", "Cluster Group", "Available Storage"}));
}

TEST_F(AgendaOrder, tells_apart_the_longest_names) {
  const std::string stem(259, 'x');
  for (const char* end : {"d", "c", "b", "a"}) add(stem + end);
  EXPECT_EQ(order(), (Names{"Cluster Group", "Available Storage", stem + "a", stem + "b", stem + "c", stem + "d"}));
}

TEST_F(AgendaOrder, takes_a_group_to_which_the_registry_has_given_an_overlong_name) {
  add("Web");
  change_last([](Record& key) { key.set_text("Name", std::string(5'000, 'x')); });
  EXPECT_EQ(order().size(), 3U);
}

TEST_F(AgendaOrder, ids_of_a_create_ascend_in_the_order_of_its_plan) {
  const Plan plan =
      plan_of("C2", {"N7", "N8"}, {v4("10.0.3.9", "10.0.3.0"), v4("10.0.1.9", "10.0.1.0"), v4("10.0.2.9", "10.0.2.0")});
  std::vector<std::string> ids{plan.core_group_id, plan.storage_group_id};
  ids.insert(ids.end(), plan.address_ids.begin(), plan.address_ids.end());
  for (const Plan::Network& network : plan.networks) ids.push_back(network.id);
  ids.insert(ids.end(), plan.interface_ids.begin(), plan.interface_ids.end());
  EXPECT_EQ(ids.size(), 14U);
  EXPECT_TRUE(std::is_sorted(ids.begin(), ids.end()));
}

}  // namespace
}  // namespace clus::model::test
