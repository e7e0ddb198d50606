#include "notify/port.hpp"

#include <algorithm>
#include <chrono>
#include <new>
#include <utility>

#include "base/cause.hpp"
#include "model/ground/keys.hpp"

namespace clus::notify {
namespace {

constexpr std::int64_t kLongestWait_ms = 60'000;     // then one looks again whether something is due
constexpr std::int64_t kRetry_ms = 1'000;            // of the port's own thread, after a failure of the store

struct Unlocked {
  explicit Unlocked(std::unique_lock<Mutex>& held) : lock(held) { lock.unlock(); }
  ~Unlocked() { lock.lock(); }
  Unlocked(const Unlocked&) = delete;
  Unlocked& operator=(const Unlocked&) = delete;
  std::unique_lock<Mutex>& lock;
};

Result<store::RangeResult> look_at_root(const Source& source) {
  return source.store.range({model::keys::reg(source.cluster_id, ""), "", 1, true});
}

}  // namespace

class Port::Deadline {
  using Clock = std::chrono::steady_clock;

 public:
  explicit Deadline(std::int64_t timeout_ms)
      : never_(timeout_ms < 0), at_(Clock::now() + std::chrono::milliseconds(never_ ? 0 : timeout_ms)) {}

  std::int64_t left_ms() const {
    if (never_) return kLongestWait_ms;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(at_ - Clock::now()).count();
    return std::clamp<std::int64_t>(left, 0, kLongestWait_ms);
  }
  bool passed() const { return left_ms() == 0; }

 private:
  const bool never_;
  const Clock::time_point at_;
};

// While it is one thread's turn, under the lock at both ends.
class Port::Turn {
 public:
  explicit Turn(Port& port) : port_(port) { port_.busy_ = true; }
  ~Turn() {
    port_.busy_ = false;
    port_.moved_.notify_all();
  }
  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;

 private:
  Port& port_;
};

// ---- what is asked for --------------------------------------------------------------------------------------------

Result<store::Revision> Port::newest(const Source& source) {
  const auto found = look_at_root(source);
  if (!found) return found.error();
  if (found->kvs.empty()) return Error::RpcServerUnavailable;
  return found->revision;
}

// The revision is read under the lock, and after the follower knows what it is to tell of: no batch can slip through
// between the two.
Status Port::add(const Source& source, std::vector<Registration> registrations) {
  const std::lock_guard lock(mutex_);
  if (closed_) return Error::InvalidHandle;
  if (destroyed_) return Error::RpcServerUnavailable;
  if (follower_ && (&follower_->source().store != &source.store || follower_->source().cluster_id != source.cluster_id))
    return Error::InvalidParameter;
  std::erase_if(registrations, [this](const Registration& each) { return registrations_.has(each); });
  // One that is there already may bring another handle whose closing is told.
  const std::size_t count = std::max(registrations_.size() + registrations.size(), closings_.size());
  if (const Status fits = check_registrations(count); !fits) return fits;
  Interest interest;
  for (const Registration& each : registrations) interest = interest.with(interest_of(each));
  const bool is_first = !follower_;
  if (is_first) {
    auto follower = Follower::begin(source, interest);
    if (!follower) return follower.error();
    follower_ = *std::move(follower);
    refused_ = follower_->is_refused();
  }
  if (const Status widened = follower_->widen(interest); !widened) return widened;
  const auto since = is_first ? Result<store::Revision>(follower_->beginning()) : newest(source);
  if (!since) return since.error();
  for (Registration& registration : registrations) {
    registration.since = *since;
    registrations_.add(std::move(registration));
  }
  moved_.notify_all();
  return {};
}

// A store that does not say how far it is puts nothing in front of it.
void Port::handle_closed(const void* handle, std::optional<Delivery> last) {
  const std::lock_guard lock(mutex_);
  if (closed_ || destroyed_ || !follower_) return;
  const auto now = look_at_root(follower_->source());
  closings_.push_back({now ? now->revision : 0, handle, std::move(last)});
  if (busy_) follower_->interrupt();
}

// All that has happened before the first of them has been told.
void Port::let_go() {
  Closing& closing = closings_.front();
  if (closing.last) {
    Event& event = closing.last->event;
    const bool keeps_name = event.type == ObjectType::Node;  // and its id may be that of another by now
    std::string name = keeps_name ? std::string() : follower_->name_of(event.type, event.id);
    if (!name.empty()) event.name = std::move(name);
    queue_.push_back({*std::move(closing.last)});
  }
  registrations_.remove_of(closing.handle);
  closings_.pop_front();
}

// ---- following ----------------------------------------------------------------------------------------------------

void Port::changed() {
  waitable_.set(!closed_ && (!queue_.empty() || destroyed_ || refused_ || lacks_state_));
  moved_.notify_all();
}

Status Port::next(std::int64_t timeout_ms, const Take& take) {
  const Deadline deadline(timeout_ms);
  std::unique_lock lock(mutex_);
  if (const Status there = wait(lock, deadline); !there) return there;
  if (const Status taken = take(queue_.front().delivery); !taken) return taken;
  pop();
  if (queue_.empty()) changed();
  return {};
}

// It is nobody's turn while an event is left, so the follower is free.
void Port::pop() noexcept {
  if (Queued& first = queue_.front(); !first.keys.empty()) {
    first.delivery.notify_key = first.keys.back();
    first.keys.pop_back();
    return;
  }
  queue_.pop_front();
  try {
    deliver_next();
  } catch (const std::bad_alloc&) {
    step_ = {};
    follower_->lose_step();
  }
}

// Nothing has come in time only when somebody has looked since the call began, after what was due had happened: who polls may be the
// only one who looks at all.
Status Port::wait(std::unique_lock<Mutex>& lock, const Deadline& deadline) {
  for (std::optional<std::uint64_t> wanted;;) {
    if (closed_) return Error::InvalidHandle;
    if (!queue_.empty()) return {};
    if (destroyed_) return Error::RpcServerUnavailable;
    if (follower_ && !wanted) {
      settle(lock, 0);
      wanted = changes();
      continue;
    }
    const bool looked = looked_at_ >= wanted.value_or(0) && closings_.empty();
    if (looked && refused_)
      return cause::keep(Error::RpcServerUnavailable, "The node of this port is down, or cut off from the cluster. Wait "
                                                      "until it is back, or open the cluster by its name elsewhere.");
    if (looked && deadline.passed()) return Error::WaitTimeout;
    if (follower_ && !busy_) {
      if (const Status done = turn(lock, refused_ ? Deadline(0) : deadline); !done) return done;
      continue;
    }
    if (!looked) follower_->interrupt();
    moved_.wait_for(lock, looked ? deadline.left_ms() : kLongestWait_ms);
  }
}

// Looks once, and if nothing has happened waits once.
Status Port::turn(std::unique_lock<Mutex>& lock, const Deadline& deadline) {
  const Turn mine(*this);
  const std::uint64_t count = changes();
  const std::size_t closings = closings_.size();
  auto found = step(lock, 0);
  if (!found && found.error() == Error::WaitTimeout) {
    looked_at_ = std::max(looked_at_, count);
    lacks_state_ = false;
    for (std::size_t i = 0; i < closings; ++i) let_go();
    changed();
    if (closed_ || !queue_.empty() || deadline.passed()) return {};
    const std::int64_t limit_ms = settle(lock, deadline.left_ms());
    found = step(lock, limit_ms);
  }
  return digest(std::move(found));
}

Result<Step> Port::step(std::unique_lock<Mutex>& lock, std::int64_t timeout_ms) {
  const Unlocked unlocked(lock);
  return follower_->next(timeout_ms);
}

// Time moves when somebody looks, and whoever waits wakes up to look.
std::int64_t Port::settle(std::unique_lock<Mutex>& lock, std::int64_t at_most_ms) {
  const Unlocked unlocked(lock);
  const auto due_ms = follower_->source().settle();
  return due_ms ? std::clamp<std::int64_t>(*due_ms, 1, std::max<std::int64_t>(at_most_ms, 1)) : at_most_ms;
}

Status Port::digest(Result<Step> step) {
  const bool lacks_state = step.error() == Error::RpcServerUnavailable;
  if (std::exchange(lacks_state_, lacks_state) != lacks_state) changed();
  if (!step) {
    const bool told = step.error() == Error::WaitTimeout || step.error() == Error::Aborted;   // closed_ says the latter
    return told ? Error::None : step.error();
  }
  destroyed_ = destroyed_ || step->destroyed;
  refused_ = follower_->is_refused();
  try {
    deliver(*std::move(step));
  } catch (const std::bad_alloc&) {      // some of it may be in the queue: more will be told as lost
    step_ = {};
    follower_->lose_step();
    throw;
  }
  changed();
  return {};
}

void Port::deliver(Step step) {
  if (step.is_replaced) registrations_.forget_revisions();
  while (!closings_.empty() && (step.is_replaced || closings_.front().at < step.revision)) let_go();
  for (const Event& event : step.missed) registrations_.remove_ended_by(event, step.revision);
  step_ = std::move(step);
  delivered_ = 0;
  deliver_next();
}

void Port::deliver_next() {
  while (queue_.empty() && delivered_ < step_.events.size()) deliver(std::move(step_.events[delivered_++]));
  if (queue_.empty()) step_ = {};
}

// That events are lost concerns whoever has registered, for whatever (MS-CMRP 3.1.4.2.66): it is told once at least.
void Port::deliver(Event event) {
  std::vector<std::uintptr_t> keys = registrations_.keys_for(version_, event, step_.revision);
  if (step_.lost && keys.empty())
    if (const Registration* first = registrations_.first_before(step_.revision)) keys.push_back(first->notify_key);
  registrations_.remove_ended_by(event, step_.revision);
  if (keys.empty()) return;
  std::reverse(keys.begin(), keys.end());
  const std::uintptr_t key = keys.back();
  keys.pop_back();
  queue_.push_back({{std::move(event), key}, std::move(keys)});
}

// ---- the waitable handle ------------------------------------------------------------------------------------------

Result<void*> Port::event_handle() {
  const std::lock_guard lock(mutex_);
  if (closed_) return Error::InvalidHandle;
  if (waitable_.is_open()) return waitable_.handle();
  if (const Status opened = waitable_.open(); !opened) return opened.error();
  const Status started = thread_.start([port = shared_from_this()] { port->announce(); });
  if (!started) {
    waitable_.close();
    return cause::keep(started.error(),
                       "Cannot create another thread, which each port with an event handle needs. Close some ports, or wait "
                       "in GetClusterNotify instead.");
  }
  changed();
  return waitable_.handle();
}

void Port::announce() noexcept {
  std::unique_lock lock(mutex_);
  while (!closed_) {
    if (!queue_.empty() || destroyed_ || busy_ || !follower_) {
      moved_.wait(lock);
      continue;
    }
    Status done;
    try {
      done = turn(lock, Deadline(kForever));
    } catch (...) {
      done = Error::NotEnoughMemory;
    }
    if (!done && !closed_) moved_.wait_for(lock, kRetry_ms);
  }
}

// ---- the end ------------------------------------------------------------------------------------------------------

void Port::close() {
  {
    const std::lock_guard lock(mutex_);
    if (closed_) return;
    closed_ = true;
    if (follower_) follower_->cancel();
    changed();
  }
  thread_.join();
  const std::lock_guard lock(mutex_);
  waitable_.close();
  queue_.clear();
  step_ = {};
}

}  // namespace clus::notify
