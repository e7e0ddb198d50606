#include "host/host.hpp"

#include <algorithm>
#include <atomic>
#include <deque>
#include <map>
#include <thread>

#include "base/sync.hpp"
#include "base/text.hpp"
#include "host/channel.hpp"
#include "host/steady.hpp"
#include "host/wire.hpp"

namespace clus::host {
namespace {

// Interval for polling whether the host process has exited. EOF is unreliable, because the host's children may keep the
// channel open.
constexpr int kProcessPollMs = 200;
constexpr Millis kDyingMs = 2'000;     // how long a host may take to exit after its channel closes
constexpr std::size_t kMostNamed = 3;  // maximum number of DLL calls that an error message lists

}  // namespace

// The state of a Host and its two threads. The writer sends requests, so that callers never block. The reader receives
// notices and watches the process.
struct Host::Parts {
  void ask(Request request, Done done);
  void write();
  void read();
  std::string listen();
  std::string await_ending();
  std::optional<std::string> ending();
  void take(const Notice& notice);
  std::string calls_in_words() const;
  void kill();

  Listener listener;
  std::string name;  // "The resource host of FILE on NODE", to begin error messages
  Millis silence_ms = 0;
  SteadyClock clock;
  std::unique_ptr<Channel> channel;

  Mutex process_mutex;
  std::unique_ptr<Process> process;
  std::atomic<bool> is_end_wanted = false;

  Mutex mutex;
  Condition changed;
  std::deque<std::string> unsent;
  std::map<std::uint64_t, Done> unanswered;
  std::uint64_t last_number = 0;
  std::optional<std::string> end;  // why the host process ended; nullopt while it runs

  // Descriptions of the DLL calls in progress, by call number, for crash messages. Only the reader thread uses this
  // member and the next two.
  std::map<std::uint64_t, std::string> calls;
  std::string given_up;
  Error of_control = Error::None;

  std::thread writer, reader;
};

void Host::Parts::ask(Request request, Done done) {
  std::unique_lock lock(mutex);
  if (end) {
    const Answer answer{kHostEnded, *end};
    lock.unlock();
    if (done) done(answer);
    return;
  }
  // Cut oversized input to one byte over the limit, so that the host process rejects the request. Rejecting it here
  // would answer requests out of order.
  for (std::string* input : {&request.control.input, &request.hints.input})
    input->resize(std::min(input->size(), kMostControlBytes + 1));
  if (done) unanswered.emplace(request.number = ++last_number, std::move(done));
  unsent.push_back(encode(request));
  changed.notify_all();
}

void Host::Parts::write() {
  std::unique_lock lock(mutex);
  while (!end) {
    if (unsent.empty()) {
      changed.wait(lock);
      continue;
    }
    const std::string frame = std::move(unsent.front());
    unsent.pop_front();
    lock.unlock();
    if (!channel->send(frame)) return;
    lock.lock();
  }
}

void Host::Parts::read() {
  const std::string what = listen();
  kill();
  channel->stop_sending();
  // Read the flag before running the callbacks below, which may cause another thread to destroy the Host and set it.
  const bool was_wanted = is_end_wanted;
  const std::string why = name + (was_wanted ? " was ended." : what);
  std::map<std::uint64_t, Done> left;
  {
    const std::lock_guard lock(mutex);
    end = why;
    left.swap(unanswered);
    changed.notify_all();
  }
  const Answer last{.status = kHostEnded, .why = why, .of_control = was_wanted ? Error::None : of_control};
  for (const auto& each : left) each.second(last);
  if (!was_wanted && listener.ended) listener.ended(why);
}

// Receives and dispatches the host process's messages until the process exits or must be killed. Returns the reason for
// an error message, such as " has ended with status 3 ...".
std::string Host::Parts::listen() {
  Frames frames;
  Millis heard = clock.now();
  for (bool has_ended = false;;) {
    const Millis asked = clock.now();
    const auto bytes = channel->receive(has_ended ? 0 : kProcessPollMs);
    if (!bytes || (bytes->empty() && has_ended)) return await_ending();
    if (bytes->empty()) {
      has_ended = ending().has_value();  // after an exit, loop again to read the remaining messages
      if (!has_ended && asked - heard > silence_ms)
        return " did not respond for " + in_ms(silence_ms) + calls_in_words() + ", and was killed.";
      continue;
    }
    frames.add(*bytes);
    while (const auto notice = frames.take<Notice>()) take(*notice);
    if (frames.is_broken())
      return " sent an invalid message" + calls_in_words() +
             ", and was killed. Its DLL writes to a handle that is not its own, or clushost has a different version.";
    if (!given_up.empty()) return " has ended. " + given_up;
    heard = clock.now();
  }
}

std::string Host::Parts::await_ending() {
  if (!calls.empty()) of_control = kCallCrashed;
  for (const Millis due = clock.now() + kDyingMs;; std::this_thread::sleep_for(std::chrono::milliseconds(2))) {
    const bool is_last_poll = clock.now() >= due;
    if (const auto how = ending()) return " has ended " + *how + calls_in_words() + ".";
    if (is_last_poll) return " has closed its channel" + calls_in_words() + ", and was killed.";
  }
}

std::optional<std::string> Host::Parts::ending() {
  const std::lock_guard lock(process_mutex);
  return process->ending();
}

void Host::Parts::kill() {
  const std::lock_guard lock(process_mutex);
  process->kill();
}

void Host::Parts::take(const Notice& notice) {
  switch (notice.news) {
    case News::Answered: {
      std::unique_lock lock(mutex);
      const auto asked = unanswered.extract(notice.number);
      lock.unlock();
      if (asked) asked.mapped()(notice.answer);
      break;
    }
    case News::Failed:
      if (listener.failed) listener.failed(notice.text, notice.answer);
      break;
    case News::Progressed:
      if (listener.progressed) listener.progressed(notice.text);
      break;
    case News::Logged:
      if (listener.logged) listener.logged(notice.line);
      break;
    case News::Entered:
      calls[notice.number] = notice.text;
      break;
    case News::Left:
      calls.erase(notice.number);
      break;
    case News::GivesUp:
      given_up = notice.text;
      of_control = kCallTimedOut;
      break;
    case News::Beat:
      break;
  }
}

std::string Host::Parts::calls_in_words() const {
  if (calls.empty()) return " outside the entry points";
  std::string words;
  std::size_t named = 0;
  for (const auto& call : calls) {
    if (named == kMostNamed) return words + " and " + std::to_string(calls.size() - named) + " more";
    words += (named++ == 0 ? " during " : " and ") + call.second;
  }
  return words;
}

Result<std::unique_ptr<Host>> Host::start(const Launch& launch, Listener listener) {
  auto ends = Channel::make_pair();
  if (!ends) return ends.error();
  auto process = launch.starter(launch.program, ends->second->handle());
  if (!process) return process.error();
  ends->second.reset();

  auto parts = std::make_unique<Parts>();
  parts->listener = std::move(listener);
  parts->name = printable("The resource host of " + launch.file + (launch.node.empty() ? "" : " on " + launch.node));
  parts->silence_ms = launch.silence_ms;
  parts->channel = std::move(ends->first);
  parts->process = std::move(*process);
  Greeting greeting{kWireVersion, launch.file, launch.cluster, launch.environment, launch.deadlock_ms};
  if (!launch.node.empty()) greeting.environment.push_back("CLUSAPI_COMPUTER_NAME=" + launch.node);
  // Clear any simulated user account, so that the DLL runs as the cluster service.
  greeting.environment.insert(greeting.environment.end(), {"CLUSAPI_ACCOUNT=", "CLUSAPI_DOMAIN="});
  parts->unsent.push_back(encode(greeting));
  return std::unique_ptr<Host>(new Host(std::move(parts)));
}

Host::Host(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {
  parts_->writer = std::thread(&Parts::write, parts_.get());
  parts_->reader = std::thread(&Parts::read, parts_.get());
}

Host::~Host() {
  parts_->is_end_wanted = true;
  parts_->ask({Verb::Quit}, {});
  {
    std::unique_lock lock(parts_->mutex);
    const Millis due = parts_->clock.now() + kGraceMs;
    for (Millis left = kGraceMs; !parts_->end && left > 0; left = due - parts_->clock.now())
      parts_->changed.wait_for(lock, left);
  }
  parts_->kill();
  parts_->reader.join();
  parts_->writer.join();
}

void Host::open(const std::string& id, const Resource& resource, Done done) {
  parts_->ask({.verb = Verb::Open, .id = id, .resource = resource}, std::move(done));
}

void Host::update(const std::string& id, const Resource& resource) {
  parts_->ask({.verb = Verb::Update, .id = id, .resource = resource}, {});
}

void Host::close(const std::string& id, Done done) { parts_->ask({.verb = Verb::Close, .id = id}, std::move(done)); }

void Host::online(const std::string& id, Done done, const Hints& hints) {
  parts_->ask({.verb = Verb::Online, .id = id, .hints = hints}, std::move(done));
}

void Host::offline(const std::string& id, Done done, const Hints& hints) {
  parts_->ask({.verb = Verb::Offline, .id = id, .hints = hints}, std::move(done));
}

void Host::terminate(const std::string& id, Done done) {
  parts_->ask({.verb = Verb::Terminate, .id = id}, std::move(done));
}

void Host::check(const std::string& id, Check check, Done done) {
  parts_->ask({.verb = check == Check::LooksAlive ? Verb::LooksAlive : Verb::IsAlive, .id = id}, std::move(done));
}

void Host::control(const std::string& id, const Control& control, Done done) {
  parts_->ask({.verb = Verb::Control, .id = id, .control = control}, std::move(done));
}

void Host::type_control(const std::string& type, const Control& control, Done done) {
  parts_->ask({.verb = Verb::TypeControl, .id = type, .control = control}, std::move(done));
}

void Host::kill() {
  parts_->is_end_wanted = true;
  parts_->kill();
}

std::optional<std::string> Host::end() const {
  const std::lock_guard lock(parts_->mutex);
  return parts_->end;
}

std::int64_t Host::process_id() const { return parts_->process->id(); }

}  // namespace clus::host
