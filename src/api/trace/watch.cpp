#include "api/trace/watch.hpp"

#include <chrono>
#include <cstdio>

#include "api/edge/guard.hpp"
#include "api/edge/process.hpp"
#include "api/trace/described_call.hpp"
#include "api/trace/explored_call.hpp"
#include "base/callback.hpp"
#include "base/log_system.hpp"
#include "base/text.hpp"
#include "clusapi/observer.h"
#include "config/trace.hpp"

namespace clus::api::trace {

constinit std::atomic<bool> watching{true};

// The trace of one process. The child of a fork has its own, as it has its own handles.
struct Trace {
  config::TraceSetting setting = config::trace_setting();
  std::optional<config::ExplorationSetting> exploration = config::exploration_setting();
  unsigned long process = log::system::process_id();
  SeenHandles handles{};
  Trace* of_parent = nullptr;  // held so that a leak checker does not take it for lost
  std::atomic<bool> has_complained{false};

  // The file is opened for each line, like the log: a program may close all descriptors, and others write it, too.
  void write(const Json& record) {
    if (!setting.is_on) return;
    const std::string line = setting.as_json ? as_json_line(record) : as_text_line(record);
    if (setting.file.empty()) return log::system::write_to_stderr(line);
    if (!setting.is_mistaken) {
      if (auto file = log::system::File::open_log(setting.file)) return file->append(line, false);
    }
    if (has_complained.exchange(true)) return;
    log::system::write_to_stderr("clusapi: CLUSAPI_TRACE: cannot write to " + printable(setting.file) +
                                 ". Name a regular file in a folder that you may write to, stderr or stderr:json.\n");
  }
};

namespace {

constinit std::atomic<Trace*> the_trace{nullptr};
constinit std::atomic<bool> has_no_trace{false};
constinit std::atomic<PCLUSAPI_CALL_OBSERVER> the_observer{nullptr};

// Null: none is wanted.
Trace* trace_of_process() {
  if (has_no_trace.load()) return nullptr;
  Trace* known = the_trace.load();
  if (known && known->process == log::system::process_id()) return known;
  auto made = std::make_unique<Trace>();
  if (known) made->setting = known->setting;
  made->of_parent = known;
  if (!made->setting.is_on && !made->exploration) {
    has_no_trace.store(true);
    return nullptr;
  }
  process();  // which tells the end of the process from the unloading of the library
  if (!the_trace.compare_exchange_strong(known, made.get())) return known;
  Trace* const trace = made.release();
  if (trace->exploration) begin_explored_process(*trace->exploration);
  return trace;
}

// In this order no observer is missed that another thread installs meanwhile.
void stop_watching_if_nobody_does() noexcept {
  if (!has_no_trace.load() || the_observer.load()) return;
  watching.store(false);
  if (the_observer.load()) watching.store(true);
}

}  // namespace

struct Watch::Begun {
  Begun(Trace& its_trace, const char* prototype, std::span<const Word> arguments)
      : trace(its_trace), call(prototype, arguments, trace.handles) {
    if (trace.exploration) explored.emplace(*trace.exploration, prototype, arguments, call.arguments());
  }

  Trace& trace;
  DescribedCall call;
  std::optional<ExploredCall> explored;
  std::chrono::steady_clock::time_point start = std::chrono::steady_clock::now();
};

Watch::Watch(const char* prototype, std::span<const Word> arguments) noexcept {
  const KeptLastError kept;
  try {
    if (const auto observer = the_observer.load()) {
      const std::string name(name_in(prototype));
      (void)try_callback([&] { observer(name.c_str()); });
    }
    if (Trace* const trace = trace_of_process()) begun_ = std::make_unique<Begun>(*trace, prototype, arguments);
    stop_watching_if_nobody_does();
  } catch (...) {  // a trace is no reason for a call to fail
  }
}

Watch::~Watch() = default;

std::optional<Word> Watch::answer() const noexcept {
  return begun_ && begun_->explored ? begun_->explored->answer() : std::nullopt;
}

Word Watch::end(Word result) noexcept {
  if (!begun_) return result;
  if (begun_->explored) result = begun_->explored->deliver(result);
  const KeptLastError kept;
  const DWORD error = last_error();  // first: on Windows, finding the cause clears it
  const auto took = std::chrono::steady_clock::now() - begun_->start;
  try {
    Json record = begun_->call.finish(result, error, cause::of_last_failure());
    record["microseconds"] = std::chrono::duration_cast<std::chrono::microseconds>(took).count();
    begun_->trace.write(record);
    if (begun_->explored) begun_->explored->end(std::move(record));
  } catch (...) {  // no memory for the line
  }
  begun_.reset();
  return result;
}

void without_prototype(const char* function, std::uint32_t status) noexcept {
  if (!may_be_watched()) return;
  char prototype[96];
  std::snprintf(prototype, sizeof prototype, "DWORD %s()", function);
  Watch(prototype, {}).end(status);
}

void end_trace(bool is_unloaded) noexcept {
  Trace* const trace = the_trace.load();
  if (!trace || trace->process != log::system::process_id()) return;
  try {
    if (trace->exploration) end_explored_process(*trace->exploration, is_unloaded);
    for (const Json& record : trace->handles.never_closed()) {
      trace->write(record);
      if (trace->exploration) write_to_journal(*trace->exploration, record);
    }
  } catch (...) {  // no memory for the lines
  }
  if (is_unloaded) delete the_trace.exchange(nullptr);
}

}  // namespace clus::api::trace

DWORD WINAPI ClusapiObserveCalls(PCLUSAPI_CALL_OBSERVER pfnObserver) {
  clus::api::trace::the_observer.store(pfnObserver);
  clus::api::trace::watching.store(true);
  return ERROR_SUCCESS;
}
