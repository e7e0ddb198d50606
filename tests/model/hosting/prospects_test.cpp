#include "model/hosting/prospects.hpp"

#include "base/cause.hpp"
#include "hosted.hpp"
#include "model/groups/affinity.hpp"
#include "model/groups/explanations.hpp"
#include "model/groups/group_dependencies.hpp"
#include "model/groups/group_sets.hpp"
#include "model/groups/owners.hpp"
#include "model/resources/dependencies.hpp"
#include "model/state/nodes/node_rows.hpp"

namespace clus::model::test {
namespace {

class Waits : public Hosted {
 protected:
  using Step = faults::Step;
  using Words = std::vector<std::string>;

  static void expect_words(const std::string& text, const Words& words) {
    for (const std::string& each : words) EXPECT_NE(text.find(each), std::string::npos) << each << "\n" << text;
  }
  void expect(const GroupOrResource& object, Goal goal, Error outcome, const Words& words = {}) {
    const auto prospect = prospect_of(context_, cluster_, object, goal);
    ASSERT_EQ(prospect.error(), Error::None);
    EXPECT_EQ(prospect->outcome, outcome) << prospect->why;
    expect_words(prospect->why, words);
  }
  void expect_online(Error outcome, const Words& words = {}) { expect({false, group_}, Goal::Online, outcome, words); }
  static void expect_answer(const Status& answer, Error error, const Words& words) {
    EXPECT_EQ(answer.error(), error);
    expect_words(std::string(cause::kept_for(error)), words);
    cause::forget();
  }

  void start(const std::string& id) { (void)online_group(program(), cluster_, id, {}); }
  void run_web() {
    start(group_);
    pass(1'000);
  }
  void let_fail(const std::string& id, Step step) {
    set_faults({{.id = id, .step = step, .status = Error::GenFailure}});
  }
  void set(const std::string& key, const char* name, std::uint32_t number) {
    change([&](Transaction& tx) {
      Record record = *tx.read(key);
      record.set_number(name, number);
      tx.write(key, record);
    });
  }
  // Returns the id of a group on N1 with the resource "<name> Disk".
  std::string other_group(const std::string& name) {
    std::string id = *create_group(context_, cluster_, name, 9'999, 1);
    disks_[name] = *create_resource(context_, cluster_, id, name + " Disk", "Generic Service", false);
    return id;
  }
  void depend(const std::string& id, const GroupOrSet& provider) {
    ASSERT_TRUE(add_group_dependency(context_, cluster_, {false, id}, provider));
  }
  std::string provider_set(const Words& groups, std::uint32_t count, std::uint32_t delay_s) {
    std::string id = *create_group_set(context_, cluster_, "Storage");
    for (const std::string& each : groups) EXPECT_TRUE(add_group_to_set(context_, cluster_, id, each));
    set(keys::reg_object(cluster_, ObjectKind::GroupSet, id), "StartupCount", count);
    set(keys::reg_object(cluster_, ObjectKind::GroupSet, id), "StartupDelay", delay_s);
    depend(group_, {true, id});
    return id;
  }
  void keep_app_on_n1_and_lose_it() {
    for (const std::uint32_t node : {2U, 3U}) ASSERT_TRUE(remove_possible_owner(context_, cluster_, app_, node));
    run_web();
    ASSERT_TRUE(take_nodes_down(program(), cluster_, {1}));
    pass(1'000);
  }

  std::map<std::string, std::string> disks_;
};

TEST_F(Waits, go_on_while_a_resource_is_pending_and_end_when_it_is_there) {
  expect_online(Error::ResourceNotOnline, {"\"App\"", "not requested online"});
  start(group_);
  expect_online(Error::IoPending, {"\"App\" is coming online on N1"});
  expect({false, group_}, Goal::Settled, Error::IoPending);
  pass(100);
  expect_online(Error::None);
  expect({true, app_}, Goal::Offline, Error::ResourceOnline, {"\"App\" is set to be online"});
  (void)offline_group(program(), cluster_, group_);
  expect({false, group_}, Goal::Offline, Error::IoPending, {"is going offline"});
  pass(50);
  expect({false, group_}, Goal::Offline, Error::None);
}

TEST_F(Waits, outlast_every_restart_and_failover_and_end_with_the_last_failure) {
  let_fail(app_, Step::Start);
  start(group_);
  while (app().due_ms - clock_.now_ms < 60'000 && clock_.now_ms < 60'000) {
    expect_online(Error::IoPending);
    pass(25);
  }
  EXPECT_EQ(group().failovers.count, 2U);
  expect_online(Error::ResourceFailed,
                {"\"App\" failed to come online on N3", "ERROR_GEN_FAILURE (31)", "RetryPeriodOnFailure"});
  expect({false, group_}, Goal::Settled, Error::None);
}

TEST_F(Waits, do_not_give_up_what_a_long_restart_delay_will_bring) {
  set(keys::reg_resource(cluster_, app_), "RestartDelay", 600'000);
  run_web();
  ASSERT_TRUE(fail_resource(program(), cluster_, app_, Error::GenFailure));
  expect_online(Error::IoPending, {"FailClusterResource", "will be restarted"});
}

TEST_F(Waits, do_not_judge_a_group_that_nobody_has_looked_at_since_an_event) {
  change([&](Transaction& tx) { Hosting(tx, context_, cluster_).put_on_agenda(group_); });
  expect_online(Error::IoPending);
}

TEST_F(Waits, name_the_provider_that_has_failed_or_is_not_wanted) {
  const std::string base = add("Base");
  ASSERT_TRUE(add_dependency(context_, cluster_, app_, base));
  set(keys::reg_resource(cluster_, app_), "PersistentState", 1);
  ASSERT_TRUE(take_nodes_down(context_, cluster_, {1}));  // then only what persists is wanted
  pass(1'000);
  expect({true, app_}, Goal::Online, Error::ResourceNotOnline, {"needs resource \"Base\"", "Bring it online"});
  set(keys::reg_resource(cluster_, base), "RestartAction", 0);
  let_fail(base, Step::Start);
  expect_answer(online_resource(context_, cluster_, app_, {}), Error::ProviderFailed, {"\"Base\" failed to come"});
  expect({true, app_}, Goal::Online, Error::ProviderFailed, {"needs resource \"Base\"", "RestartAction"});
}

TEST_F(Waits, end_at_once_for_a_lacking_dependency_though_others_are_pending) {
  const std::string name = add("Web Name", "Network Name");
  const Words words{"\"Web Name\"", "\"IP Address\" or \"IPv6 Address\""};
  expect_answer(online_resource(context_, cluster_, name, {}), Error::DependencyNotFound, words);
  start(group_);
  expect_online(Error::DependencyNotFound, words);
  expect({true, app_}, Goal::Online, Error::IoPending);
}

TEST_F(Waits, tell_of_a_stop_that_has_failed) {
  run_web();
  let_fail(app_, Step::Stop);
  expect_answer(offline_group(context_, cluster_, group_), Error::ResourceFailed, {"failed to go offline on N1"});
  expect({false, group_}, Goal::Offline, Error::ResourceFailed, {"failed to go offline on N1", "offline again"});
}

TEST_F(Waits, tell_that_what_cannot_be_terminated_keeps_its_group) {
  run_web();
  set_faults({{.id = app_, .step = Step::Stop, .status = Error::GenFailure},
              {.id = app_, .step = Step::Terminate, .status = Error::AccessDenied}});
  const Words words{"could not be terminated on N1", "ERROR_ACCESS_DENIED (5).", "its group stays there"};
  expect_answer(move_group(context_, cluster_, group_, {.node = 2}), Error::ResourceFailed, words);
  for (const Goal goal : {Goal::Settled, Goal::Online, Goal::Offline})
    expect({false, group_}, goal, Error::ResourceFailed, words);
}

TEST_F(Waits, end_when_no_possible_owner_is_up_unless_one_is_joining) {
  keep_app_on_n1_and_lose_it();
  expect_online(Error::NodeCannotHost, {"N1 is down", "N2 is not a possible owner of resource \"App\""});
  change([&](Transaction& tx) {
    Record row = *tx.read(keys::run_node(cluster_, 1));
    set_state(row, NodeState::Down, clock_.now_ms + 5'000);
    tx.write(keys::run_node(cluster_, 1), row);
  });
  expect_online(Error::IoPending, {"N1 to join"});
}

TEST_F(Waits, end_when_the_nodes_that_are_left_are_paused) {
  run_web();
  for (const std::uint32_t node : {2U, 3U}) ASSERT_TRUE(pause_node(context_, cluster_, node));
  expect_answer(move_group(context_, cluster_, group_, {}), Error::HostNodeNotAvailable,
                {"N2 is paused. N3 is paused"});
  expect_answer(move_group(context_, cluster_, group_, {.node = 3}), Error::SharingPaused, {"cannot run on N3"});
  ASSERT_TRUE(take_nodes_down(program(), cluster_, {1}));
  pass(1'000);
  expect_online(Error::SharingPaused, {"N2 is paused", "resume"});
}

TEST_F(Waits, end_for_a_group_of_priority_0_that_has_lost_its_node) {
  set(keys::reg_group(cluster_, group_), "Priority", 0);
  run_web();
  ASSERT_TRUE(take_nodes_down(program(), cluster_, {1}));
  pass(1'000);
  expect_online(Error::ResourceNotOnline, {"Priority 0"});
}

TEST_F(Waits, end_at_an_affinity_rule_unless_the_other_group_is_making_room) {
  const std::string data = other_group("Data");
  ASSERT_TRUE(create_affinity_rule(context_, cluster_, "Apart", failover::RuleType::DifferentNode));
  for (const std::string& id : {group_, data}) ASSERT_TRUE(add_group_to_rule(context_, cluster_, "Apart", id));
  for (const std::uint32_t node : {2U, 3U}) ASSERT_TRUE(pause_node(context_, cluster_, node));
  start(data);
  pass(1'000);
  expect_answer(online_group(program(), cluster_, group_, {}), Error::NodeCannotHost, {"affinity rule"});
  expect_online(Error::NodeCannotHost, {"keeps it from N1", "N2 is paused"});
  (void)offline_group(program(), cluster_, data);
  expect_online(Error::IoPending, {"\"Data\""});
  pass(1'000);
  expect_online(Error::None);
}

TEST_F(Waits, follow_a_chain_of_groups_to_its_end) {
  const std::string data = other_group("Data"), base = other_group("Base");
  depend(group_, {false, data});
  depend(data, {false, base});
  start(group_);
  start(data);
  pass(1);
  expect_online(Error::ResourceNotOnline, {"waits for group \"Data\"", "waits for group \"Base\"", "\"Base Disk\""});
  let_fail(disks_["Base"], Step::Start);
  start(base);
  expect_online(Error::IoPending, {"\"Base Disk\" is coming online"});
  pass(10'000);
  expect_online(Error::ProviderFailed, {"\"Base Disk\" failed to come online"});
}

TEST_F(Waits, end_for_a_group_that_depends_on_an_empty_one) {
  depend(group_, {false, *create_group(context_, cluster_, "Empty", 9'999, 1)});
  run_web();
  expect_online(Error::ResourceNotOnline, {"\"Empty\" has no resources"});
}

TEST_F(Waits, go_on_while_enough_of_a_set_can_come_and_through_its_delay) {
  const std::string first = other_group("First"), second = other_group("Second");
  provider_set({first, second}, 1, 30);
  run_web();
  expect_online(Error::ResourceNotOnline, {"waits for group set \"Storage\"", "\"First Disk\""});
  start(second);
  expect_online(Error::IoPending, {"\"Second Disk\" is coming online"});
  pass(1'000);
  expect_online(Error::IoPending, {"StartupDelay"});
  pass(30'000);
  expect_online(Error::None);
}

TEST_F(Waits, go_on_while_one_of_two_alternatives_can_come) {
  const std::string unwanted = add("Unwanted"), data = other_group("Data");
  add("Wanted");
  ASSERT_TRUE(set_dependency_expression(context_, cluster_, app_, "([Unwanted] or [Wanted])"));
  provider_set({data}, 1, 30);
  start(data);
  run_web();
  ASSERT_TRUE(offline_resource(program(), cluster_, unwanted, {}));
  expect_online(Error::IoPending, {"StartupDelay"});
}

TEST_F(Waits, are_explained_with_the_last_failure_and_move) {
  const auto told = [&](Topic topic) { return *explanation_of(context_, cluster_, {false, group_}, topic); };
  for (const Topic topic : {Topic::Wait, Topic::LastFailure, Topic::LastMove}) EXPECT_EQ(told(topic).text, "");
  set_faults({{.id = app_, .step = Step::Start, .nodes = {"N1"}, .status = Error::GenFailure}});
  const Millis begun_ms = clock_.now_ms;
  start(group_);
  expect_words(told(Topic::Wait).text, {"is coming online"});
  pass(10'000);
  EXPECT_EQ(told(Topic::Wait).text, "");
  expect_words(told(Topic::LastFailure).text, {"\"App\" failed to come online on N1 with ERROR_GEN_FAILURE (31)."});
  EXPECT_EQ(told(Topic::LastFailure).at_ms, begun_ms + 700);
  EXPECT_EQ(told(Topic::LastMove).text,
            "Group \"Web\" moved from N1 to N2, because resource \"App\" failed with ERROR_GEN_FAILURE (31).");
}

}  // namespace
}  // namespace clus::model::test
