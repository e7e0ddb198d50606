#include "api/trace/explored_call.hpp"

#include <atomic>
#include <csignal>

#include "api/edge/last_error.hpp"
#include "base/cause.hpp"
#include "base/log_system.hpp"
#include "base/sleep.hpp"

namespace clus::api::trace {
namespace {

// A program that spins must not fill the disk.
constinit std::atomic<std::size_t> journaled_calls{0}, journaled_misuses{0};
constexpr std::size_t kMostMisuses = 100;

// Returns the number of this call among those of all processes of the run: the file has a byte for each. 0: it comes
// after the chosen one, or cannot be counted.
std::size_t count_call(const config::ExplorationSetting& setting) {
  constexpr int kTries = 20'000, kPause_us = 500;
  const std::string path = setting.folder + "/explore.count";
  auto lock = log::system::File::open_lock(path + ".lock");
  auto file = log::system::File::open_log(path);
  if (!lock || !file || file->size() >= setting.chosen->number) return 0;
  for (int tries = 0; !lock->try_lock(); sleep_us(kPause_us))
    if (++tries == kTries) return 0;
  file->append(".", true);
  return file->size();
}

// Closing a port is the documented way to end the thread that reads it.
bool uses_closed_handle(std::string_view function, const Json& arguments) {
  if (function.starts_with("GetClusterNotify") || function == "ClusterRegGetBatchNotification") return false;
  for (const Json& each : arguments)
    if (each.contains("closed")) return true;
  return false;
}

#if defined(_WIN32)
constinit std::atomic<const config::ExplorationSetting*> of_abort{nullptr};

// With MinGW's runtime, abort() is an exit with the status 3. A handler of the program stays.
void watch_for_abort(const config::ExplorationSetting* setting) {
  constexpr auto kNote = +[](int) {
    if (const auto* const watched = of_abort.load()) write_to_journal(*watched, {{"aborted", true}});
  };
  of_abort = setting;
  const auto before = std::signal(SIGABRT, setting != nullptr ? kNote : SIG_DFL);
  if (before != SIG_DFL && before != kNote) std::signal(SIGABRT, before);
}
#else
void watch_for_abort(const config::ExplorationSetting*) {}
#endif

}  // namespace

void begin_explored_process(const config::ExplorationSetting& setting) {
  write_to_journal(setting, {{"processes", 1}});
  watch_for_abort(&setting);
}

void end_explored_process(const config::ExplorationSetting& setting, bool is_unloaded) {
  watch_for_abort(nullptr);
  if (!is_unloaded) write_to_journal(setting, {{"processes", -1}});
}

void write_to_journal(const config::ExplorationSetting& setting, const Json& record) {
  if (auto file = log::system::File::open_log(setting.folder + config::kJournal))
    file->append(as_json_line(record), false);
}

ExploredCall::ExploredCall(const config::ExplorationSetting& setting, std::string_view prototype,
                           std::span<const Word> words, const Json& arguments)
    : setting_(setting), call_(prototype, words, arguments) {
  const std::string_view function = call_.prototype.name;
  if (uses_closed_handle(function, arguments) && journaled_misuses++ < kMostMisuses)
    write_to_journal(setting, {{"used_after_close", function}});
  const auto& chosen = setting.chosen;
  if (!chosen || chosen->function != function || chosen->object != call_.object) return;
  if (count_call(setting) != chosen->number) return;
  const auto interference = disturb(call_, chosen->name, setting.folder);
  write_to_journal(setting, {{"disturbed", interference.has_value()}});
  if (interference) interference_ = *interference;
}

Word ExploredCall::fail() const noexcept {
  cause::end_call(cause::keep(from_win32(interference_.error), "clusctl explore injected this error."));
  const std::string_view type = call_.prototype.result;
  if (type == "DWORD" || type == "LONG") return interference_.error;
  set_last_error(interference_.error);
  return type.ends_with("_STATE") ? UINT32_MAX : 0;
}

std::optional<Word> ExploredCall::answer() const noexcept {
  return interference_.error != 0 && !interference_.takes_effect ? std::optional(fail()) : std::nullopt;
}

Word ExploredCall::deliver(Word result) const noexcept { return interference_.takes_effect ? fail() : result; }

void ExploredCall::end(Json record) const {
  if (setting_.chosen) return;
  const std::size_t earlier = journaled_calls++;
  if (earlier == config::kMostLearnedCalls) write_to_journal(setting_, {{"truncated", true}});
  if (earlier >= config::kMostLearnedCalls) return;
  record["object"] = call_.object;
  record["control_code"] = call_.control_code;
  record["disturbances"] = disturbances_of(call_);
  const bool tells_size = !record.contains("error") || record.at("error").at("value") == ERROR_MORE_DATA;
  if (call_.buffer && tells_size) {
    record["capacity"] = call_.buffer->capacity;
    record["size"] = *call_.buffer->size;
  }
  write_to_journal(setting_, record);
}

}  // namespace clus::api::trace
