#include "failover/start_order.hpp"

#include <gtest/gtest.h>

#include <ostream>
#include <string>

namespace clus::failover {
void PrintTo(const StartOrder& order, std::ostream* out) {
  *out << (order.may ? "may" : "may not") << ", at " << order.at_ms;
}

namespace {

constexpr std::int64_t kNow = 1'000'000;
constexpr StartOrder kMay{}, kNotYet{false, 0};
constexpr StartOrder at(std::int64_t ms) { return {false, ms}; }

// Of each letter a group: '+' online for a minute, '1'..'9' for so many seconds, 'p' pending, '%' online in part, '-'
// offline, 'x' failed, '?' online since nobody knows when.
std::vector<ProviderGroup> groups(const std::string& text) {
  std::vector<ProviderGroup> all;
  for (const char c : text) {
    if (c == '+')
      all.push_back({GroupState::Online, kNow - 60'000});
    else if (c == '?')
      all.push_back({GroupState::Online, 0});
    else if (c >= '1' && c <= '9')
      all.push_back({GroupState::Online, kNow - 1'000 * (c - '0')});
    else if (c == 'p')
      all.push_back({GroupState::Pending, 0});
    else if (c == '%')
      all.push_back({GroupState::PartialOnline, 0});
    else if (c == 'x')
      all.push_back({GroupState::Failed, 0});
    else
      all.push_back({GroupState::Offline, 0});
  }
  return all;
}

ProviderSet set_of(const std::string& text, StartupSetting setting = StartupSetting::Online,
                   std::uint32_t count = kAllGroups, std::uint32_t delay_s = 0) {
  return {setting, count, delay_s, groups(text), false};
}
ProviderSet delayed(const std::string& text, std::uint32_t delay_s, std::uint32_t count = kAllGroups) {
  return set_of(text, StartupSetting::Delay, count, delay_s);
}
ProviderSet set_of(const std::string& text, std::uint32_t count) {
  return set_of(text, StartupSetting::Online, count);
}
ProviderSet elsewhere(ProviderSet set) {
  set.elsewhere = true;
  return set;
}

struct StartOrderRow {
  const char* name;
  Providers providers;
  StartOrder order;
};
void PrintTo(const StartOrderRow& row, std::ostream* out) { *out << row.name; }

class Order : public testing::TestWithParam<StartOrderRow> {};

const StartOrderRow kStartOrderRows[] = {
    {"who_needs_nothing_starts", {}, kMay},

    // ---- groups
    {"group_that_is_online_lets_start", {groups("+"), {}}, kMay},
    {"group_that_has_just_come_online_lets_start", {groups("1"), {}}, kMay},
    {"group_that_is_offline_keeps_waiting", {groups("-"), {}}, kNotYet},
    {"group_on_its_way_keeps_waiting", {groups("p"), {}}, kNotYet},
    {"group_that_is_online_in_part_keeps_waiting", {groups("%"), {}}, kNotYet},
    {"group_that_has_failed_keeps_waiting", {groups("x"), {}}, kNotYet},
    {"all_groups_are_needed", {groups("++-"), {}}, kNotYet},

    // ---- how many of a set
    {"empty_set_keeps_nobody_waiting", {{}, {set_of("")}}, kMay},
    {"empty_set_has_no_majority_to_wait_for", {{}, {set_of("", kMajorityOfGroups)}}, kMay},
    {"empty_set_has_nothing_to_count", {{}, {set_of("", 3)}}, kMay},
    {"empty_set_is_not_delayed", {{}, {delayed("", 20)}}, kMay},
    {"all_of_a_set_are_needed", {{}, {set_of("++")}}, kMay},
    {"one_missing_of_all_keeps_waiting", {{}, {set_of("+-")}}, kNotYet},
    {"two_of_three_are_a_majority", {{}, {set_of("+-+", kMajorityOfGroups)}}, kMay},
    {"two_of_four_are_no_majority", {{}, {set_of("+-+-", kMajorityOfGroups)}}, kNotYet},
    {"one_is_a_majority_of_one", {{}, {set_of("+", kMajorityOfGroups)}}, kMay},
    {"one_of_two_is_no_majority", {{}, {set_of("+-", kMajorityOfGroups)}}, kNotYet},
    {"so_many_are_enough", {{}, {set_of("-+-", 1)}}, kMay},
    {"one_too_few_keeps_waiting", {{}, {set_of("-+-", 2)}}, kNotYet},
    {"more_than_there_are_means_all", {{}, {set_of("++", 5)}}, kMay},
    {"more_than_there_are_and_one_missing", {{}, {set_of("+-", 5)}}, kNotYet},

    // ---- for how long
    {"delay_runs_from_when_it_came_online", {{}, {delayed("3", 20)}}, at(kNow + 17'000)},
    {"delay_that_is_over_lets_start", {{}, {delayed("9", 9)}}, kMay},
    {"delay_is_over_to_the_second", {{}, {delayed("8", 9)}}, at(kNow + 1'000)},
    {"delay_of_all_runs_from_the_last", {{}, {delayed("925", 20)}}, at(kNow + 18'000)},
    {"delay_of_two_runs_from_the_second", {{}, {delayed("925", 20, 2)}}, at(kNow + 15'000)},
    {"delay_of_a_majority_runs_from_the_one_that_makes_it",
     {{}, {delayed("92-5-", 20, kMajorityOfGroups)}},
     at(kNow + 18'000)},
    {"delay_does_not_begin_before_enough_are_online", {{}, {delayed("9-", 1)}}, kNotYet},
    {"delay_of_nothing_lets_start_at_once", {{}, {delayed("1", 0)}}, kMay},
    {"longest_delay_there_is", {{}, {delayed("1", 0xFFFFFFFF)}}, at(kNow - 1'000 + 0xFFFFFFFFLL * 1'000)},
    {"online_since_nobody_knows_when_is_long_enough", {{}, {delayed("?", 20)}}, kMay},
    {"delay_counts_for_nothing_where_online_is_asked_for",
     {{}, {set_of("1", StartupSetting::Online, kAllGroups, 20)}},
     kMay},
    {"heartbeat_is_as_good_as_online", {{}, {set_of("1", StartupSetting::OsHeartbeat, kAllGroups, 20)}}, kMay},
    {"application_is_as_good_as_online", {{}, {set_of("-", StartupSetting::ApplicationReady)}}, kNotYet},

    // ---- several
    {"latest_of_several_sets", {{}, {delayed("3", 20), delayed("1", 5), set_of("+")}}, at(kNow + 17'000)},
    {"one_that_is_not_ready_outweighs_a_time", {{}, {delayed("3", 20), set_of("-")}}, kNotYet},
    {"group_that_is_offline_outweighs_a_time", {groups("-"), {delayed("3", 20)}}, kNotYet},

    // ---- in another cluster
    {"set_elsewhere_that_is_ready", {{}, {elsewhere(set_of("+"))}}, kMay},
    {"set_elsewhere_that_is_not_is_asked_again", {{}, {elsewhere(set_of("-"))}}, at(kNow + kLookElsewhere_ms)},
    {"set_elsewhere_with_a_delay", {{}, {elsewhere(delayed("3", 20))}}, at(kNow + 17'000)},
    {"set_elsewhere_is_not_asked_while_one_here_is_missing", {groups("-"), {elsewhere(set_of("-"))}}, kNotYet},
    {"set_elsewhere_is_not_asked_before_a_delay_here_is_over",
     {{}, {delayed("3", 20), elsewhere(set_of("-"))}},
     at(kNow + 17'000)},
};

TEST_P(Order, of_a_group_follows_from_what_it_needs) {
  EXPECT_EQ(start_order(GetParam().providers, kNow), GetParam().order);
}
INSTANTIATE_TEST_SUITE_P(rows, Order, testing::ValuesIn(kStartOrderRows),
                         [](const auto& row) { return std::string(row.param.name); });

struct StatusRow {
  const char* name;
  std::uint32_t count;
  const char* groups;
  std::uint32_t status;
};
void PrintTo(const StatusRow& row, std::ostream* out) { *out << row.name; }

class SetStatus : public testing::TestWithParam<StatusRow> {};

const StatusRow kStatusRows[] = {
    {"empty_set_has_none", kAllGroups, "", 0},
    {"all_online", kAllGroups, "++", kSetOnline},
    {"one_offline", kAllGroups, "+-", 0},
    {"one_pending", kAllGroups, "+p", kSetPending},
    {"enough_online_and_one_pending", 1, "+p", kSetOnline | kSetPending},
    {"majority_online", kMajorityOfGroups, "+-+", kSetOnline},
};

TEST_P(SetStatus, follows_from_its_groups) {
  std::vector<GroupState> states;
  for (const ProviderGroup& group : groups(GetParam().groups)) states.push_back(group.state);
  EXPECT_EQ(set_status(GetParam().count, states), GetParam().status);
}
INSTANTIATE_TEST_SUITE_P(rows, SetStatus, testing::ValuesIn(kStatusRows),
                         [](const auto& row) { return std::string(row.param.name); });

}  // namespace
}  // namespace clus::failover
