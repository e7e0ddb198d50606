#include "outcomes.hpp"

#include <chrono>
#include <cstdint>
#include <cstdio>

#include "base/file_time.hpp"
#include "failure.hpp"
#include "messages.hpp"
#include "text.hpp"
extern "C" {
#include "error_text.h"
}

namespace clusctl {
namespace {

PCLUSAPI_GET_OUTCOME outcome_function() {
  static const auto function = reinterpret_cast<PCLUSAPI_GET_OUTCOME>(find_own_function("ClusapiGetOutcome"));
  return function;
}

PCLUSAPI_GET_EXPLANATION explanation_function() {
  static const auto function = reinterpret_cast<PCLUSAPI_GET_EXPLANATION>(find_own_function("ClusapiGetExplanation"));
  return function;
}

// `is_online` and `has_failed` are what the state of the object says.
bool judge_goal(HANDLE object, DWORD goal, bool is_online, bool has_failed) {
  if (const auto ask = outcome_function()) {
    const DWORD outcome = ask(object, goal);
    if (outcome != ERROR_IO_PENDING) check(outcome);
    return outcome == ERROR_SUCCESS;
  }
  if (goal != CLUSAPI_GOAL_ONLINE) return true;
  if (has_failed) throw failure_for(ERROR_RESOURCE_FAILED, nullptr);
  return is_online;
}

std::int64_t unix_ms_of(const FILETIME& time) {
  return clus::unix_ms_of_file_time(std::uint64_t{time.dwHighDateTime} << 32U | time.dwLowDateTime);
}

}  // namespace

bool has_reached(HGROUP group, DWORD goal) {
  const auto state = GetClusterGroupState(group, nullptr, nullptr);
  return judge_goal(group, goal, state == ClusterGroupOnline, state == ClusterGroupFailed);
}

bool has_reached(HRESOURCE resource, DWORD goal) {
  const auto state = GetClusterResourceState(resource, nullptr, nullptr, nullptr, nullptr);
  return judge_goal(resource, goal, state == ClusterResourceOnline, state == ClusterResourceFailed);
}

// The state is much cheaper to ask for, and it is enough unless the group has failed.
bool is_on_its_way(HGROUP group) {
  const auto state = GetClusterGroupState(group, nullptr, nullptr);
  if (state == ClusterGroupStateUnknown) check(GetLastError());
  const auto ask = outcome_function();
  if (state != ClusterGroupFailed || !ask) return state == ClusterGroupPending;
  const DWORD outcome = ask(group, CLUSAPI_GOAL_SETTLED);
  if (outcome != ERROR_IO_PENDING && outcome != ERROR_RESOURCE_FAILED) check(outcome);
  return outcome == ERROR_IO_PENDING;
}

bool has_left(HANDLE group_or_node, DWORD goal) { return judge_goal(group_or_node, goal, false, false); }

void warn_if_failed(HGROUP group) {
  if (GetClusterGroupState(group, nullptr, nullptr) != ClusterGroupFailed) return;
  if (const auto last = explanation_of(group, CLUSAPI_EXPLAIN_LAST_FAILURE)) warn(last->text);
}

std::string time_in_utc(std::int64_t unix_ms) {
  namespace chrono = std::chrono;
  const chrono::sys_time<chrono::milliseconds> moment{chrono::milliseconds(unix_ms)};
  const auto midnight = chrono::floor<chrono::days>(moment);
  const chrono::year_month_day date(midnight);
  const chrono::hh_mm_ss clock(moment - midnight);
  char text[96];
  std::snprintf(text, sizeof text, "%04d-%02u-%02uT%02d:%02d:%02d.%03dZ", static_cast<int>(date.year()),
                static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                static_cast<int>(clock.hours().count()), static_cast<int>(clock.minutes().count()),
                static_cast<int>(clock.seconds().count()), static_cast<int>(clock.subseconds().count()));
  return text;
}

bool library_explains() { return explanation_function() != nullptr; }

std::optional<Explanation> explanation_of(HANDLE object, DWORD topic) {
  const auto ask = explanation_function();
  if (!ask) return std::nullopt;
  FILETIME time{};
  std::string text;
  const DWORD result =
      read_text(text, [&](WCHAR* buffer, DWORD* cch) { return ask(object, topic, &time, buffer, cch); });
  if (result == ERROR_NOT_FOUND) return std::nullopt;
  check(result);
  return Explanation{time_in_utc(unix_ms_of(time)), text};
}

}  // namespace clusctl
