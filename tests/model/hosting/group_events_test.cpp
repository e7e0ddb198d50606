// Events that concern more groups than one transaction takes. A few rows fill a transaction here.
#include <algorithm>

#include "many_groups.hpp"
#include "model/hosting/dll_resources.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/standing.hpp"
#include "real_cluster.hpp"

namespace clus::model::test {
namespace {

constexpr std::size_t kFewRows = 6;

class GroupEvents : public ManyGroups {
 public:
  // The program is killed after its first commit.
  template <class Call>
  void kill_in(const Call& call) {
    const unsigned last = store_.commits + 1;
    store_.before_commit = [this, last] {
      if (store_.commits > last) store_.refused = store_.commits;
    };
    (void)call(program_with_room_for(kFewRows));
    store_.before_commit = {};
  }

  // Returns the rows of groups and resources after each operation. Another program looks in between.
  std::vector<Everything> play(Millis pause_ms, const std::function<void(GroupEvents&, const Operation&)>& how) {
    configured_.is_default = false;
    add_groups(12);
    std::vector<Everything> states;
    for (const Operation& operation : operations()) {
      ++configured_.start_ms;  // the groups have to go by the program of the operation
      how(*this, operation);
      pass(0);
      pass(pause_ms);
      states.push_back(rows_of_objects());
    }
    return states;
  }

  using ManyGroups::program;

 protected:
  Everything rows_of_objects() {
    Everything rows;
    for (const std::string& prefix :
         {keys::run_groups(cluster_), keys::run_resources(cluster_), keys::reg_objects(cluster_, ObjectKind::Group),
          keys::reg_objects(cluster_, ObjectKind::Resource)}) {
      const auto found = inner().range(store::below(prefix));
      for (const store::Kv& kv : found->kvs) rows[kv.key] = text_of(*decode(kv.value));
    }
    return rows;
  }

  static std::string text_of(const Record& record) {
    std::map<std::string, std::string> values;
    for (const Value& value : record.values) values[value.name] = value.data;
    return testing::PrintToString(values);
  }

  bool has_backlog() { return !backlog_in(read(keys::run_quorum(cluster_)).value_or(Record{})).empty(); }

  failover::Place place_of(const std::string& id) {
    failover::Place place;
    change([&](Transaction& tx) { place = Hosting(tx, context_, cluster_).load(id)->place; });
    return place;
  }
};

class Twin : public GroupEvents {
  void TestBody() override {}
};

// The fault only wakes groups. Those that the backlog wakes keep their configuration, so it is left out.
void expect_same_as_at_once(const std::function<void(GroupEvents&, const ManyGroups::Operation&)>& how) {
  const auto at_once = [](GroupEvents& it, const ManyGroups::Operation& operation) {
    EXPECT_EQ(operation.run(it, it.program()).error(), Error::None) << operation.name;
  };
  const auto but_fault = [&](GroupEvents& it, const ManyGroups::Operation& operation) {
    if (operation.name == std::string_view("fault")) return at_once(it, operation);
    how(it, operation);
  };
  for (const Millis pause_ms : {10, 1'000}) {  // while the groups are starting, and at rest
    const std::vector<Everything> expected = Twin().play(pause_ms, at_once);
    const std::vector<Everything> found = Twin().play(pause_ms, but_fault);
    for (std::size_t i = 0; i < expected.size(); ++i)
      for (const auto& [key, row] : expected[i])
        ASSERT_EQ(found[i].at(key), row) << ManyGroups::operations()[i].name << ", " << pause_ms << " ms, " << key;
  }
}

TEST(GroupEventsInPortions, end_as_in_one_transaction) {
  expect_same_as_at_once([](GroupEvents& it, const ManyGroups::Operation& operation) {
    EXPECT_EQ(operation.run(it, it.program_with_room_for(kFewRows)).error(), Error::None) << operation.name;
  });
}

TEST(GroupEventsInPortions, are_finished_by_the_next_program_if_the_first_is_killed) {
  expect_same_as_at_once([](GroupEvents& it, const ManyGroups::Operation& operation) {
    it.kill_in([&](Context by) { return operation.run(it, by); });
  });
}

TEST_F(GroupEvents, no_commit_grows_with_the_number_of_groups) {
  constexpr std::size_t kGroups = 80;
  add_groups(kGroups);
  const Context by = program_with_room_for(kFewRows);
  const auto watch = *inner().follow(0);
  for (const Operation& operation : operations()) {
    ASSERT_EQ(operation.run(*this, by).error(), Error::None) << operation.name;
    clock_.now_ms += 1'000;
    ASSERT_TRUE(settle_groups(by, cluster_));
    while (const auto batch = watch->next(0)) ASSERT_LT(batch->events.size(), kGroups) << operation.name;
  }
}

TEST_F(GroupEvents, groups_beyond_the_room_of_a_transaction_are_woken_too) {
  add_groups(12);
  pass(1'000);
  const faults::Fault fault{
      .kind = faults::Kind::Type, .name = kType, .step = faults::Step::Health, .status = Error::GenFailure};
  kill_in([&](Context by) { return add_fault(by, {cluster_, "C1"}, fault); });
  ASSERT_TRUE(has_backlog());
  pass(0);
  for (const std::string& id : groups_) EXPECT_NE(read(keys::run_group(cluster_, id))->text(value::kAgenda), "");
}

TEST_F(GroupEvents, every_group_is_lost_with_the_commit_that_loses_its_node) {
  add_groups(12);
  pass(1'000);
  kill_in([&](Context by) { return take_nodes_down(by, cluster_, {1}); });
  kill_in([&](Context by) { return bring_nodes_up(by, cluster_, {1}); });
  ASSERT_TRUE(has_backlog());
  for (const std::string& id : groups_) EXPECT_EQ(place_of(id).state(), failover::Place::State::Lost);
  EXPECT_EQ(read_view(context_, cluster_)->next_due_ms, clock_.now());
  pass(0);
  EXPECT_EQ(count(1, S::OnlinePending), groups_.size());
}

TEST_F(GroupEvents, a_group_that_is_commanded_ahead_of_its_turn_is_not_lost_twice) {
  add_groups(12);
  pass(1'000);
  kill_in([&](Context by) { return take_nodes_down(by, cluster_, {1}); });
  kill_in([&](Context by) { return bring_nodes_up(by, cluster_, {1}); });
  const std::string last = *std::max_element(groups_.begin(), groups_.end());
  kill_in([&](Context by) { return online_group(by, cluster_, last, {}); });
  ASSERT_TRUE(has_backlog());
  const std::string key = keys::run_resource(cluster_, read(keys::reg_group(cluster_, last))->list("Contains").front());
  const Record started = *read(key);
  ASSERT_EQ(running_in(started).state, S::OnlinePending);
  pass(0);
  EXPECT_EQ(*read(key), started);
}

TEST_F(GroupEvents, a_drain_is_in_progress_while_it_waits_behind_another_event) {
  add_groups(12);
  kill_in([&](Context by) { return cut_quorum(by, cluster_); });
  kill_in([&](Context by) { return restore_quorum(by, cluster_); });
  kill_in([&](Context by) { return drain(by); });
  EXPECT_EQ(pause_node(context_, cluster_, 1, {.wanted = true}).error(), Error::DrainInProgress);
}

TEST_F(GroupEvents, a_backlog_leaves_the_cluster_complete_and_a_loss_that_fits_needs_none) {
  add_groups(12);
  kill_in([&](Context by) { return take_nodes_down(by, cluster_, {1}); });
  ASSERT_TRUE(has_backlog());
  EXPECT_EQ(read(keys::cluster(cluster_))->number(value::kStage), static_cast<std::uint32_t>(Stage::Complete));
  ASSERT_TRUE(bring_nodes_up(context_, cluster_, {1}));
  pass(1'000);
  kill_in([&](Context) { return take_nodes_down(program(), cluster_, {2}); });
  EXPECT_FALSE(has_backlog());
}

TEST_F(GroupEvents, a_supervisor_has_no_node_for_a_group_whose_loss_is_in_the_backlog) {
  add_groups(12);
  ASSERT_TRUE(hand_to_dlls(program(), cluster_, {"supervisor", {{kType}}}, MissingTypes::Stay));
  kill_in([&](Context by) { return take_nodes_down(by, cluster_, {1}); });
  const DllResources found = *read_dll_resources(context_, cluster_, Reach::AllClusters);
  ASSERT_EQ(found.dll_resources.size(), groups_.size());
  for (const auto& [id, dll_resource] : found.dll_resources) EXPECT_EQ(dll_resource->node, 0U);
}

TEST_F(GroupEvents, an_event_of_the_backlog_is_not_applied_to_a_group_again) {
  add_groups(3);
  std::ranges::sort(groups_);
  change([&](Transaction& tx) {
    Backlog(tx, cluster_)
        .append({.kind = GroupEvent::Kind::NodesLost,
                 .nodes = {1},
                 .applied_until = groups_[0],
                 .applied_ahead = {groups_[2]}});
  });
  for (std::size_t i = 0; i < groups_.size(); ++i)
    EXPECT_EQ(place_of(groups_[i]).state() == failover::Place::State::Lost, i == 1) << i;
}

TEST_F(GroupEvents, an_online_group_forgets_its_failure_on_a_node_that_returns) {
  add_groups(1);
  pass(60'000);
  ASSERT_EQ(count(1, ResourceState::Online), 1U);
  ASSERT_TRUE(take_nodes_down(context_, cluster_, {3}));
  change([&](Transaction& tx) {
    Record row = *tx.read(keys::run_group(cluster_, groups_[0]));
    row.set_list(value::kFailedOn, {"3"});
    tx.write(keys::run_group(cluster_, groups_[0]), row);
  });
  ASSERT_EQ(place_of(groups_[0]).memory().failed_on.size(), 1U);
  ASSERT_TRUE(bring_nodes_up(context_, cluster_, {3}));
  EXPECT_TRUE(place_of(groups_[0]).memory().failed_on.empty());
}

class RealGroupEvents : public RealCluster {
 protected:
  RealGroupEvents() {
    EXPECT_EQ(say(n1_, start_app()), Error::None);
    context_.rows_at_once = 1;
  }
  void stop_settling() {
    store_.before_commit = [this, last = store_.commits + 1] {
      if (store_.commits > last) store_.refused = store_.commits;
    };
  }
};

TEST_F(RealGroupEvents, a_runner_has_no_assignment_in_a_group_whose_loss_is_in_the_backlog) {
  const Assignment before = assignment(n1_, app_);
  for (const auto change : {take_nodes_down, bring_nodes_up}) {
    stop_settling();
    ASSERT_TRUE(change(context_, cluster_, {1}));
  }
  store_.before_commit = {};
  ASSERT_EQ(stored(app_).state, S::Online);
  EXPECT_TRUE(assignments(n1_).assignments.empty());
  pass(0);
  EXPECT_EQ(assignment(n1_, app_).task, Task::Start);
  EXPECT_GT(assignment(n1_, app_).order, before.order);
}

TEST_F(RealGroupEvents, all_groups_fail_when_their_runner_leaves) {
  ASSERT_TRUE(inner().txn({.then = {store::Delete{keys::shift("N1")}}}));
  ASSERT_EQ(keep(), 1U);
  for (const std::string& id : {app_, address_}) EXPECT_EQ(stored(id).state, S::Failed);
}

}  // namespace
}  // namespace clus::model::test
