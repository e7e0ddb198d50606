#include "cim/subscription.hpp"

#include "base/file_time.hpp"

namespace clus::cim {
namespace {

constexpr std::size_t kMostQueuedEvents = 10'000;

std::uint64_t filetime_now() {
  using Ticks = std::chrono::duration<std::uint64_t, std::ratio<1, 10'000'000>>;
  return file_time(0) + std::chrono::duration_cast<Ticks>(std::chrono::system_clock::now().time_since_epoch()).count();
}

}  // namespace

Subscription::Subscription(Target target, std::string_view query)
    : target_(std::move(target)),
      query_(parse_event_query(query)),
      thread_(&Subscription::watch, this, read_snapshot(nullptr)) {}

Subscription::~Subscription() {
  cancel();
  thread_.join();
}

void Subscription::cancel() {
  end({Code::Cancelled, "The subscription was cancelled."});
  const std::lock_guard lock(mutex_);
  events_.clear();
}

void Subscription::end(const Failure& why) {
  const std::lock_guard lock(mutex_);
  if (!end_) end_ = why;
  changed_.notify_all();
}

std::optional<Instance> Subscription::next(std::optional<std::chrono::milliseconds> timeout) {
  std::unique_lock lock(mutex_);
  const auto has_news = [this] { return !events_.empty() || end_; };
  if (timeout && !changed_.wait_for(lock, *timeout, has_news)) return std::nullopt;
  changed_.wait(lock, has_news);
  if (events_.empty()) throw Failure(*end_);
  Instance event = std::move(events_.front());
  events_.pop_front();
  return event;
}

// Reads all instances that the event query watches. If one is unreadable, keeps those of the previous snapshot,
// `before`, so that no false deletion is reported. Throws instead if there is no previous snapshot.
Subscription::Snapshot Subscription::read_snapshot(const Snapshot* before) const {
  Snapshot snapshot;
  for (const ClassPtr& type : query_.watched) {
    Answer answer = run_query(target_, Selection{type});
    if (!answer.failures.empty()) {
      if (before == nullptr) throw Failure(answer.failures[0]);
      snapshot.insert(before->begin(), before->end());
    }
    for (Instance& each : answer.instances) {
      const InstancePtr instance = share(std::move(each));
      snapshot[instance->relative_path()] = instance;
    }
  }
  return snapshot;
}

// Polls the watched instances, and queues an event for each change. Keeps polling while the cluster service is stopped,
// but ends if the computer becomes unreachable or access is denied.
void Subscription::watch(Snapshot before) try {
  for (;;) {
    if (std::unique_lock lock(mutex_); changed_.wait_for(lock, query_.interval, [this] { return end_.has_value(); }))
      return;
    try {
      Snapshot now = read_snapshot(&before);
      compare(before, now);
      before = std::move(now);
    } catch (const Failure& failure) {
      if (failure.code() == Code::AccessDenied) throw;
      require_namespace(target_);
    }
  }
} catch (const Failure& failure) {
  end(failure);
} catch (const std::exception& failure) {
  end({Code::Failed, failure.what()});
}

void Subscription::compare(const Snapshot& before, const Snapshot& now) {
  for (const auto& [path, instance] : before)
    if (!now.contains(path)) queue_event(kDeletionEvent, instance, nullptr);
  for (const auto& [path, instance] : now) {
    if (!before.contains(path))
      queue_event(kCreationEvent, instance, nullptr);
    else if (!same_values(*before.at(path), *instance))
      queue_event(kModificationEvent, instance, before.at(path));
  }
}

void Subscription::queue_event(const char* kind, const InstancePtr& instance, const InstancePtr& previous) {
  Instance event(event_class(kind));
  event.server = instance->server;
  event.set("TargetInstance", instance);
  event.set("TIME_CREATED", filetime_now());
  if (previous) event.set("PreviousInstance", previous);
  if (!event.type->is_a(query_.type->name) || !query_.condition.holds_for(event)) return;
  const std::lock_guard lock(mutex_);
  if (events_.size() == kMostQueuedEvents)
    end_.emplace(Code::QueueOverflow, "More than " + std::to_string(kMostQueuedEvents) + " events were not taken.");
  if (!end_) events_.push_back(std::move(event));
  changed_.notify_all();
}

}  // namespace clus::cim
