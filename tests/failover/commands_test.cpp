// What callers may do to a group and its resources, and what comes of it.
#include "failover/commands.hpp"

#include <functional>

#include "stage.hpp"

namespace clus::failover::test {
namespace {

using States = std::vector<S>;

class Command : public Stage {
 protected:
  std::vector<bool> wanted() const {
    std::vector<bool> found;
    for (const Resource& each : group_.resources) found.push_back(each.wanted);
    return found;
  }
  // An address, a name that needs it, a share that needs the name, and a service that needs nothing.
  void add_chain(S state) {
    add("address", {}, state);
    add("name", {{0}}, state);
    add("share", {{1}}, state);
    add("service", {}, state);
    for (Resource& each : group_.resources) each.wanted = state == S::Online;
  }
};

// ---- starting and stopping ------------------------------------------------------------------------------------------

TEST_F(Command, start_of_a_group_is_of_all_its_resources) {
  add_chain(S::Offline);
  EXPECT_EQ(start(group_, world_, {}), Error::None);
  play();
  EXPECT_EQ(states(), (States{S::Online, S::Online, S::Online, S::Online}));
  EXPECT_EQ(outcome(group_, world_), Error::None);
}

TEST_F(Command, start_of_a_resource_is_also_of_what_it_needs_and_of_nothing_else) {
  add_chain(S::Offline);
  EXPECT_EQ(start(group_, 1, world_, {}), Error::None);
  play();
  EXPECT_EQ(states(), (States{S::Online, S::Online, S::Offline, S::Offline}));
}

TEST_F(Command, stop_of_a_resource_is_also_of_all_that_need_it) {
  add_chain(S::Online);
  EXPECT_EQ(stop(group_, 1, world_, {}), Error::None);
  play();
  EXPECT_EQ(states(), (States{S::Online, S::Offline, S::Offline, S::Online}));
  EXPECT_EQ(start(group_, 1, world_, {}), Error::None);
  play();
  EXPECT_EQ(states(), (States{S::Online, S::Online, S::Offline, S::Online})) << "nothing that needs it starts again";
}

TEST_F(Command, stop_of_a_resource_leaves_those_that_have_another_one) {
  add("first", {}, S::Online);
  add("second", {}, S::Online);
  add("name", {{0, 1}}, S::Online);
  EXPECT_EQ(stop(group_, 0, world_, {}), Error::None);
  EXPECT_EQ(wanted(), (std::vector<bool>{false, true, true}));
  EXPECT_EQ(stop(group_, 1, world_, {}), Error::None);
  EXPECT_EQ(wanted(), (std::vector<bool>{false, false, false}));
}

TEST_F(Command, stop_of_a_group_holds_after_the_loss_of_its_node) {
  add_chain(S::Online);
  stop(group_, world_);
  play();
  node(1).up = false;
  play();
  EXPECT_EQ(states(), (States{S::Offline, S::Offline, S::Offline, S::Offline}));
}

TEST_F(Command, start_that_does_not_last_ends_with_the_node) {
  add("a").persistent_state = kStopped;
  EXPECT_EQ(start(group_, 0, world_, {false}), Error::None);
  play();
  EXPECT_EQ(states(), States{S::Online});
  node(1).up = false;
  play();
  EXPECT_EQ(states(), States{S::Offline});
}

TEST_F(Command, start_begins_anew_with_what_has_failed) {
  add("a", {}, S::Failed).action = RestartAction::None;
  EXPECT_EQ(start(group_, 0, world_, {false}), Error::None);
  play();
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Command, stop_reaches_the_quorum_resource_only_by_its_name) {
  add("a", {}, S::Online);
  add("witness", {}, S::Online).is_witness = true;
  stop(group_, world_);
  EXPECT_EQ(wanted(), (std::vector<bool>{false, true}));
  EXPECT_EQ(stop(group_, 1, world_, {}), Error::None);
  EXPECT_EQ(wanted(), (std::vector<bool>{false, false}));
}

TEST_F(Command, start_releases_a_group_that_waits_to_be_told) {
  add("a");
  group_.place.hold();
  play();
  ASSERT_EQ(states(), States{S::Offline});
  EXPECT_EQ(start(group_, world_, {}), Error::None);
  play();
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Command, start_of_a_group_may_name_a_node) {
  add("a", {}, S::Online);
  EXPECT_EQ(start(group_, world_, {3}), Error::None);
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Command, restart_is_also_of_all_that_need_it) {
  add_chain(S::Online);
  offline_ms_ = 10;
  EXPECT_EQ(restart(group_, 1, world_), Error::None);
  play();
  EXPECT_EQ(states(), (States{S::Online, S::Online, S::OfflinePending, S::Online}));
  play_out();
  EXPECT_EQ(states(), (States{S::Online, S::Online, S::Online, S::Online}));
}

TEST_F(Command, restart_leaves_a_dependent_offline_whose_persistent_state_is_offline) {
  add_chain(S::Online);
  group_.resources[2].persistent_state = group_.resources[3].persistent_state = kStopped;
  EXPECT_EQ(restart(group_, 0, world_), Error::None);
  play_out();
  EXPECT_EQ(states(), (States{S::Online, S::Online, S::Offline, S::Online}));
}

TEST_F(Command, restart_is_refused_for_a_locked_resource_and_its_providers) {
  add_chain(S::Online);
  group_.resources[1].is_locked = true;
  for (const std::size_t each : {0U, 1U}) EXPECT_EQ(restart(group_, each, world_), Error::ResourceLocked);
  EXPECT_EQ(restart(group_, 3, world_), Error::None);
}

TEST_F(Command, start_of_a_resource_on_the_best_node_moves_no_locked_resource) {
  add("a", {}, S::Online).is_locked = true;
  add("b").wanted = false;
  group_.preferred = {2};
  EXPECT_EQ(start(group_, 1, world_, {.best_node = true}), Error::ResourceLocked);
  EXPECT_FALSE(group_.place.is_moving());
}

TEST_F(Command, start_of_a_resource_on_the_best_node_moves_no_group_that_is_locked_from_moving) {
  add("a").wanted = false;
  group_.preferred = {2};
  group_.locked = true;
  EXPECT_EQ(start(group_, 0, world_, {.best_node = true}), Error::ResourceLocked);
  EXPECT_FALSE(group_.place.is_moving());
}

TEST_F(Command, restart_brings_a_failed_resource_to_its_persistent_state) {
  add("a", {}, S::Failed).action = RestartAction::None;
  add("b", {}, S::Failed).persistent_state = kStopped;
  for (const std::size_t each : {0U, 1U}) EXPECT_EQ(restart(group_, each, world_), Error::None);
  play();
  EXPECT_EQ(states(), (States{S::Online, S::Offline}));
}

// ---- what is refused ------------------------------------------------------------------------------------------------

// By the state of the resource that a command is for, as the protocol has it.
struct Answers {
  const char* name;
  S state;
  Error start, stop, fail, restart;
};
void PrintTo(const Answers& row, std::ostream* out) { *out << row.name; }
const Answers kAnswers[] = {
    {"online", S::Online, Error::None, Error::None, Error::None, Error::None},
    {"offline", S::Offline, Error::None, Error::None, Error::InvalidState, Error::None},
    {"failed", S::Failed, Error::None, Error::None, Error::InvalidState, Error::None},
    {"coming_online", S::OnlinePending, Error::None, Error::InvalidState, Error::None, Error::InvalidState},
    {"going_offline", S::OfflinePending, Error::InvalidState, Error::InvalidState, Error::None, Error::InvalidState},
};
class ResourceThatIs : public Command, public testing::WithParamInterface<Answers> {
 protected:
  template <class Act>
  Error answer(Act&& act) {
    group_.resources.clear();
    add("a", {}, GetParam().state).due_ms = world_.now_ms + 10;
    return act();
  }
};
TEST_P(ResourceThatIs, takes_some_commands_and_no_others) {
  EXPECT_EQ(answer([&] { return start(group_, 0, world_, {}); }), GetParam().start);
  EXPECT_EQ(answer([&] { return start(group_, world_, {}); }), GetParam().start) << "with its group";
  EXPECT_EQ(answer([&] { return stop(group_, 0, world_, {}); }), GetParam().stop);
  EXPECT_EQ(answer([&] { return fail(group_, 0, Error::GenFailure, world_); }), GetParam().fail);
  EXPECT_EQ(answer([&] { return restart(group_, 0, world_); }), GetParam().restart);
}
INSTANTIATE_TEST_SUITE_P(states, ResourceThatIs, testing::ValuesIn(kAnswers),
                         [](const auto& row) { return std::string(row.param.name); });

// By the node that a group is to go to, or to start on.
struct Refusal {
  const char* name;
  std::function<void(Node&, Resource&)> prepare;
  Error answer;
};
void PrintTo(const Refusal& row, std::ostream* out) { *out << row.name; }
const Refusal kRefusals[] = {
    {"that_is_down", [](Node& node, Resource&) { node.up = false; }, Error::HostNodeNotAvailable},
    {"that_is_paused", [](Node& node, Resource&) { node.paused = true; }, Error::SharingPaused},
    {"where_a_resource_may_not_run",
     [](Node&, Resource& it) {
       it.possible = {1, 3};
     },
     Error::HostNodeNotGroupOwner},
    {"that_has_left", [](Node& node, Resource&) { node.number = 9; }, Error::NodeNotFound},
};
class ANode : public Command, public testing::WithParamInterface<Refusal> {};
TEST_P(ANode, takes_no_group) {
  add("a", {}, S::Online);
  GetParam().prepare(node(2), group_.resources[0]);
  const Group before = group_;
  EXPECT_EQ(move(group_, world_, {2}), GetParam().answer);
  EXPECT_EQ(start(group_, world_, {2}), GetParam().answer);
  EXPECT_EQ(group_, before) << "nothing has changed";
}
INSTANTIATE_TEST_SUITE_P(nodes, ANode, testing::ValuesIn(kRefusals),
                         [](const auto& row) { return std::string(row.param.name); });

TEST_F(Command, start_on_a_paused_node_is_refused) {
  add("a");
  node(1).paused = true;
  EXPECT_EQ(start(group_, world_, {}), Error::SharingPaused);
  EXPECT_EQ(start(group_, 0, world_, {}), Error::SharingPaused);
}

TEST_F(Command, start_tells_when_something_that_is_needed_fails) {
  add("address").action = RestartAction::None;
  add("name", {{0}});
  fails_[{"address", 0}] = Error::GenFailure;
  ASSERT_EQ(start(group_, 1, world_, {}), Error::None);
  play();
  EXPECT_EQ(outcome_of_start(group_, 1, world_), Error::ProviderFailed);
  EXPECT_EQ(outcome_of_start(group_, 0, world_), Error::ResourceFailed);
}

TEST_F(Command, cancel_needs_something_to_cancel) { EXPECT_EQ(cancel(group_), Error::InvalidState); }

// ---- moving ---------------------------------------------------------------------------------------------------------

TEST_F(Command, move_without_a_node_goes_to_the_best_but_its_own) {
  add("a", {}, S::Online);
  group_.preferred = {1, 3};
  EXPECT_EQ(move(group_, world_, {}), Error::None);
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
}

TEST_F(Command, move_to_its_own_node_changes_nothing) {
  add("a", {}, S::Online);
  const Group before = group_;
  EXPECT_EQ(move(group_, world_, {1}), Error::None);
  EXPECT_EQ(group_, before);
}

TEST_F(Command, move_of_a_locked_group_needs_the_flag) {
  group_.locked = true;
  EXPECT_EQ(move(group_, world_, {2}), Error::ResourceLocked);
  Destination to{2};
  to.ignores_locks = true;
  EXPECT_EQ(move(group_, world_, to), Error::None);
}

TEST_F(Command, move_against_a_rule_needs_the_flag) {
  add("a", {}, S::Online);
  world_.rank = [](const Group&, std::vector<NodeNumber> nodes) {
    std::erase(nodes, 2u);
    return nodes;
  };
  EXPECT_EQ(move(group_, world_, {2}), Error::NodeCannotHost);
  Destination to{2};
  to.ignores_rules = true;
  EXPECT_EQ(move(group_, world_, to), Error::None);
  play();
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Command, cancel_keeps_the_group_where_it_is) {
  add("a", {}, S::Online);
  add("b", {{0}}, S::Online);
  offline_ms_ = 10;
  ASSERT_EQ(move(group_, world_, {2}), Error::None);
  play();
  EXPECT_EQ(cancel(group_), Error::None);
  play_out();
  EXPECT_EQ(group_.place.owner(), 1u);
  EXPECT_EQ(states(), (States{S::Online, S::Online}));
}

}  // namespace
}  // namespace clus::failover::test
