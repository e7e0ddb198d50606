// Control codes that tell what has happened to groups and resources.
#include <chrono>

#include "api/control/answers.hpp"
#include "api/registry/key_object.hpp"
#include "model/top/history.hpp"
#include "model/state/objects/status.hpp"

namespace clus::api {
namespace {

constexpr std::int64_t kSecond_ms = 1'000, kHour_ms = 3'600 * kSecond_ms;

// A part of a unit counts as one: what is not over is not told as over.
DWORD in_units(std::int64_t ms, std::int64_t unit_ms) { return static_cast<DWORD>((ms + unit_ms - 1) / unit_ms); }

// Since 1970, UTC.
SYSTEMTIME to_systemtime(std::int64_t ms) {
  using namespace std::chrono;
  const sys_time<milliseconds> time{milliseconds(ms)};
  const auto days = floor<std::chrono::days>(time);
  const year_month_day date(days);
  const hh_mm_ss clock(time - days);
  const auto word = [](auto number) { return static_cast<WORD>(number); };
  return {word(static_cast<int>(date.year())), word(static_cast<unsigned>(date.month())), word(weekday(days).c_encoding()),
          word(static_cast<unsigned>(date.day())), word(clock.hours().count()), word(clock.minutes().count()),
          word(clock.seconds().count()), word(clock.subseconds().count())};
}

// What GetTickCount64 said at that time: how long the computer, which every node is on, had been running. 0: it was not yet.
ULONGLONG ticks_at(std::int64_t ms, std::int64_t now_ms) {
  using namespace std::chrono;
  const std::int64_t ticks = duration_cast<milliseconds>(steady_clock::now().time_since_epoch()).count() - (now_ms - ms);
  return ticks > 0 ? static_cast<ULONGLONG>(ticks) : 0;
}

}  // namespace

Bytes failures_of_group(const Request& request) {
  const auto left = model::failovers_left(request.context(), request.cluster_id(), request.id());
  if (!left) return left.error();
  return bytes_of(GROUP_FAILURE_INFO_BUFFER{GROUP_FAILURE_INFO_VERSION_1, {left->times, in_units(left->period_ms, kHour_ms)}});
}

Bytes failures_of_resource(const Request& request) {
  const auto left = model::restarts_left(request.context(), request.cluster_id(), request.id());
  if (!left) return left.error();
  return bytes_of(RESOURCE_FAILURE_INFO_BUFFER{RESOURCE_FAILURE_INFO_VERSION_1, {left->times, in_units(left->period_ms, kSecond_ms)}});
}

Bytes last_move_time(const Request& request) {
  const auto move = model::last_move(request.context(), request.cluster_id(), request.id());
  if (!move) return move.error();
  CLUSCTL_GROUP_GET_LAST_MOVE_TIME_OUTPUT told = {};
  told.GetTickCount64 = ticks_at(move->at_ms, request.context().clock.now());
  told.GetSystemTime = to_systemtime(move->at_ms);
  told.NodeId = move->to;
  return bytes_of(told);
}

Bytes state_change_time(const Request& request) {
  const auto since = model::state_since(request.context(), request.cluster_id(), request.id());
  return since ? Bytes(bytes_of(to_filetime(*since))) : since.error();
}

Bytes group_state_change_time(const Request& request) {
  const auto since = model::group_state_since(request.context(), request.cluster_id(), request.id());
  return since ? Bytes(bytes_of(to_filetime(*since))) : since.error();
}

// MS-CMRP does not name an answer for an offline group. It has not come online and will not, as one that has failed.
Bytes outcome_of_start(const Request& request) {
  const auto status = model::group_status(request.context(), request.cluster_id(), request.id());
  if (!status) return status.error();
  if (status->state == GroupState::Pending) return bytes_of(DWORD{ERROR_IO_PENDING});
  const bool runs = status->state == GroupState::Online || status->state == GroupState::PartialOnline;
  return bytes_of(runs ? DWORD{ERROR_SUCCESS} : DWORD{ERROR_RESMON_ONLINE_FAILED});
}

}  // namespace clus::api
