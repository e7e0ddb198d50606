#include "host/contract/monitor.hpp"

#include <algorithm>
#include <utility>

#include "base/format.hpp"
#include "base/text.hpp"
#include "host/steady.hpp"

namespace clus::host {
namespace {

std::string entry_in_words(const Call& call) {
  if (call.entry != Entry::ResourceControl && call.entry != Entry::ResourceTypeControl) return name_of(call.entry);
  return name_of(call.entry) + ' ' + code_in_hex(call.control.code);
}

std::string call_in_words(const Call& call) {
  if (call.entry == Entry::Load) return "the loading of the DLL";
  return entry_in_words(call) + " of \"" + printable(call.handle != 0 ? call.name : call.type) + "\"";
}

}  // namespace

Monitor::Monitor(World& world, const Clock& clock, Millis deadlock_ms)
    : world_(world), clock_(clock), deadlock_ms_(deadlock_ms) {
  enter({Entry::Load});
}

void Monitor::answer(std::uint64_t request, const Answer& answer) {
  if (request != 0) send({.news = News::Answered, .number = request, .answer = answer});
}

void Monitor::ask(Request request) {
  if (end_due_ != kNever) return;
  if (request.verb == Verb::Quit) return quit();
  if (std::max(request.control.input.size(), request.hints.input.size()) > kMostControlBytes)
    return answer(request.number, {Error::InvalidParameter, "A resource DLL takes at most 16 MiB of input."});
  request.control.room = std::min<std::uint32_t>(request.control.room, kMostControlBytes);
  if (request.verb == Verb::TypeControl) {
    type_of(request.id)
        .controls.push_back({.entry = Entry::ResourceTypeControl,
                             .request = request.number,
                             .control = std::move(request.control),
                             .type = request.id});
    return serve_type(request.id);
  }
  const auto [place, is_new] = handles_.emplace(request.id, last_handle_ + 1);
  const Handle handle = place->second;
  if (is_new) hosted_.emplace(++last_handle_, Hosted{ResourceMachine(*this, handle, request.id)});
  hosted_.at(handle).machine.ask(std::move(request));
  advance_life(handle);
}

void Monitor::quit() {
  end_due_ = clock_.now() + kGraceMs;
  for (const auto& each : std::map(handles_)) {
    ResourceMachine& machine = hosted_.at(each.second).machine;
    if (!machine.is_offline()) machine.ask({Verb::Terminate});
    machine.ask({Verb::Close});
    advance_life(each.second);
  }
}

Monitor::Type& Monitor::type_of(const std::string& name) { return types_[fold_case(name)]; }

void Monitor::serve_type(const std::string& name) {
  Type& type = type_of(name);
  if (type.state == Type::New) {
    type.state = Type::Starting;
    startups_.push_back(name);
    serve_startups();
  } else if (type.state == Type::Started && !type.is_in_control && !type.controls.empty()) {
    type.is_in_control = true;
    enter(std::move(type.controls.front()));
    type.controls.pop_front();
  }
}

void Monitor::serve_startups() {
  if (is_starting_ || startups_.empty()) return;
  is_starting_ = true;
  enter({.entry = Entry::Startup, .type = startups_.front()});
  startups_.pop_front();
}

// Handles the result of Startup: runs or fails the calls that waited for the resource type. After a failure, the next
// request calls Startup again, so that a restart can succeed.
void Monitor::started(const std::string& name, const Answer& outcome) {
  Type& type = type_of(name);
  std::vector<Call> opens = std::exchange(type.opens, {});
  if (outcome.status == Error::None) {
    type.state = Type::Started;
    type.can_arbitrate = outcome.can_arbitrate;
    serve_type(name);
    for (Call& open : opens) enter(std::move(open));
    return;
  }
  type.state = Type::New;
  for (const Call& control : std::exchange(type.controls, {})) answer(control.request, outcome);
  for (const Call& open : opens) free_lane(open, {outcome});
}

void Monitor::call(Call call) {
  Type& type = type_of(call.type);
  if (type.state == Type::Started) return enter(std::move(call));
  type.opens.push_back(call);
  serve_type(call.type);
}

void Monitor::enter(Call call) {
  call.number = ++last_call_;
  const Millis limit = call.handle != 0 ? hosted_.at(call.handle).machine.resource().deadlock_ms : deadlock_ms_;
  const Millis due = clock_.now() + limit;
  send({News::Entered, call.number, call_in_words(call)});
  world_.call(call);
  call.control.input = call.hints.input = std::string();
  deadlines_.emplace(due, last_call_);
  running_.emplace(last_call_, Running{std::move(call), limit, due});
}

void Monitor::continues(std::uint64_t call) {
  Running& running = running_.at(call);
  running.continues = true;
  free_lane(running.call, {});
}

void Monitor::returned(std::uint64_t call, const Outcome& outcome) {
  const Running running = std::move(running_.extract(call).mapped());
  deadlines_.erase({running.due, call});
  send({News::Left, call});
  Outcome completed = outcome;
  if (running.call.entry != Entry::Load && running.call.entry != Entry::Startup)
    completed.answer.can_arbitrate = type_of(running.call.type).can_arbitrate;
  answer(running.call.request, completed.answer);
  if (!running.continues) free_lane(running.call, completed);
}

void Monitor::free_lane(const Call& call, const Outcome& outcome) {
  if (call.handle != 0) {
    hosted_.at(call.handle).machine.returned(call.entry, outcome, clock_.now());
    advance_life(call.handle);
  } else if (call.entry == Entry::ResourceTypeControl) {
    type_of(call.type).is_in_control = false;
    serve_type(call.type);
  } else {
    is_starting_ = false;
    if (call.entry == Entry::Startup) started(call.type, outcome.answer);
    serve_startups();
  }
}

bool Monitor::extend(std::uint64_t call, Millis timeout_ms) {
  const auto found = running_.find(call);
  if (found == running_.end()) return false;
  Running& running = found->second;
  deadlines_.erase({running.due, call});
  running.limit_ms = timeout_ms;
  running.due = clock_.now() + timeout_ms;
  deadlines_.emplace(running.due, call);
  return true;
}

ResourceMachine* Monitor::machine_of(Handle handle, const char* callback) {
  const auto found = hosted_.find(handle);
  if (found != hosted_.end()) return &found->second.machine;
  warn(0, Rule::WrongHandle,
       std::string("The DLL called ") + callback + " with a handle that does not belong to an open resource");
  return nullptr;
}

bool Monitor::report(Handle handle, const Report& report) {
  ResourceMachine* const machine = machine_of(handle, "SetResourceStatus");
  if (!machine) return false;
  const bool goes_on = machine->report(report, clock_.now());
  advance_life(handle);
  return goes_on;
}

void Monitor::signal_failure(Handle handle, const std::string& why) {
  ResourceMachine* const machine = machine_of(handle, "SignalFailure");
  if (!machine) return;
  machine->signal_failure(why);
  advance_life(handle);
}

std::string Monitor::with_names(Handle handle, const std::string& text) const {
  const auto found = hosted_.find(handle);
  if (found == hosted_.end()) return printable(text);
  const Resource& resource = found->second.machine.resource();
  return printable(resource.type + " \"" + resource.name + "\": " + text);
}

void Monitor::log(Handle handle, log::Level level, const std::string& text) {
  send({.news = News::Logged, .line = {level, with_names(handle, text)}});
}

void Monitor::warn(Handle handle, Rule rule, const std::string& deed, const std::string& detail) {
  if (!warned_[hosted_.contains(handle) ? handle : 0].insert(deed).second) return;
  const RuleText words = text_of(rule);
  const std::string name(words.name);
  const std::string text = deed + detail + ". Rule " + name + ": " + std::string(words.demand);
  send({.news = News::Logged, .line = {log::Level::Warning, with_names(handle, text), name}});
}

// Warns if an entry point was slow. Loading is exempt, and so is Terminate, which must wait for workers and delays only
// its own resource.
void Monitor::note_duration(const Call& call, Millis took_ms) {
  if (took_ms > kSlowCallMs && call.entry != Entry::Load && call.entry != Entry::Terminate)
    warn(call.handle, Rule::SlowCall, call.handle != 0 ? entry_in_words(call) : call_in_words(call),
         " took " + in_ms(took_ms));
}

void Monitor::advance_life(Handle handle) {
  Hosted& hosted = hosted_.at(handle);
  timers_.erase({hosted.due, handle});
  hosted.due = hosted.machine.advance(clock_.now());
  if (hosted.due != kNever) timers_.emplace(hosted.due, handle);
  if (!hosted.machine.is_over()) return;
  handles_.erase(hosted.machine.id());
  warned_.erase(handle);
  hosted_.erase(handle);
}

Millis Monitor::next_due() const {
  if (end_due_ != kNever && hosted_.empty()) return 0;
  return std::min({beat_due_, end_due_, timers_.empty() ? kNever : timers_.begin()->first,
                   deadlines_.empty() ? kNever : deadlines_.begin()->first});
}

void Monitor::advance() {
  const Millis now = clock_.now();
  if (now >= end_due_ || (end_due_ != kNever && hosted_.empty())) return world_.end();
  if (!deadlines_.empty() && now >= deadlines_.begin()->first) {
    const Running& running = running_.at(deadlines_.begin()->second);
    send({.news = News::GivesUp,
          .text = "It timed out waiting for " + call_in_words(running.call) +
                  (running.continues ? " to call EndControlCall" : " to return") + ", after the DeadlockTimeout of " +
                  in_ms(running.limit_ms) + "."});
    return world_.end();
  }
  while (!timers_.empty() && now >= timers_.begin()->first) advance_life(timers_.begin()->second);
  if (now < beat_due_) return;
  beat_due_ = now + kBeatMs;
  send({News::Beat});
}

}  // namespace clus::host
