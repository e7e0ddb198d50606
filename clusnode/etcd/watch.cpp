#include "store/etcd/watch.hpp"

#include <algorithm>
#include <thread>

#include "store/contain.hpp"
#include "store/etcd/messages.hpp"
#include "store/rules.hpp"

namespace clus::store::etcd {
namespace {

using net::Clock;
using std::chrono::milliseconds;

constexpr milliseconds kHeartbeat{1'000};  // how often an idle watch asks for the newest revision
constexpr milliseconds kOverdue{3'000};    // a stream that lags and is silent for this long is replaced
constexpr milliseconds kHopeless{60'000};  // the watch fails after lagging this long without progress
constexpr milliseconds kGlance{250};       // timeout of one read from the watch stream, between other checks
constexpr milliseconds kRenewal{50};       // delay before reconnecting
constexpr std::chrono::years kForever{1};  // caps the timeout, so that the deadline cannot overflow

// Returns whether an event has its previous value, or needs none. etcd omits the value if it was compacted meanwhile.
bool is_whole(const Event& event) { return event.before || (event.type == Event::Type::Put && event.kv.version == 1); }

}  // namespace

Result<Batch> EtcdWatch::next(std::int64_t timeout_ms) {
  auto batch = contain(Error::NoSystemResources, [&] { return wait(milliseconds(timeout_ms)); });
  // An exception may have dropped a message, so reconnect to receive the message again.
  if (batch.error() == Error::NoSystemResources && stream_) stream_->close();
  return batch;
}

// Waits for the next batch of changes. Times out only once the stream has reached etcd's newest revision, so that a
// dead stream is not mistaken for an idle one.
Result<Batch> EtcdWatch::wait(milliseconds timeout) {
  const auto start = Clock::now(), deadline = start + std::min<milliseconds>(timeout, kForever);
  Revision newest = 0;              // etcd's newest revision; 0 until it is requested
  auto heard = start;               // time of the last response or stream message
  auto moved = start;               // when the stream was last up to date or made progress
  milliseconds overdue = kOverdue;  // silence before reconnecting; doubles each time, as a revision may be large
  if (const Status listened = listen(std::min(deadline, start + kGlance)); !listened) return listened.error();
  for (;;) {
    if (cancelled_) return Error::Aborted;
    if (!found_.empty()) {
      Batch batch = std::move(found_.front());
      found_.pop_front();
      return batch;
    }
    if (newest == 0) {
      const auto answer = members_->revision(heard + kPatience);
      if (!answer) return answer.error();
      newest = *answer;
      heard = Clock::now();
    }
    const bool owes = position_ <= newest;
    if (!owes && (Clock::now() >= deadline || interrupted_.exchange(false))) return Error::WaitTimeout;
    const Revision before = position_;
    const Status received = receive(owes ? Clock::now() + kGlance : std::min(deadline, heard + kHeartbeat));
    const auto now = Clock::now();
    if (received) heard = now;
    if (!owes || position_ != before) moved = now;
    if (received) continue;
    if (received.error() == Error::InvalidData) return Error::InvalidData;
    if (now >= moved + kHopeless) return Error::ReadFault;
    const bool late = received.error() == Error::WaitTimeout;
    if (late && !owes && now < heard + kHeartbeat) continue;  // woken early or timed out; the stream is fine
    if (late && owes && now < heard + overdue) continue;
    if (late && owes) overdue *= 2;
    if (!late || owes) change_stream(received.error());
    newest = 0;
  }
}

// Reads the open stream until a batch arrives or the deadline passes. With frequent changes, this saves a linearizable
// read per batch.
Status EtcdWatch::listen(net::Deadline deadline) {
  while (found_.empty() && has_stream() && !cancelled_ && !interrupted_ && Clock::now() < deadline) {
    const Error error = receive(deadline).error();
    if (error == Error::InvalidData) return error;
    if (error != Error::None && error != Error::WaitTimeout) change_stream(error);
  }
  return {};
}

// Returns whether the stream is open and uses the current member, rather than a member that other requests have
// abandoned.
bool EtcdWatch::has_stream() const {
  return stream_ && stream_->connected() && stream_->address() == members_->current();
}

// Closes the stream. Also switches to the next member, unless the member ended the stream cleanly.
void EtcdWatch::change_stream(Error reason) {
  if (reason != Error::NoMoreItems) members_->leave(stream_->address());
  stream_->close();
  std::this_thread::sleep_for(kRenewal);
}

// Receives and processes one stream message, connecting first if necessary.
Status EtcdWatch::receive(net::Deadline deadline) {
  if (!has_stream()) {
    if (const Status connected = connect(); !connected || cancelled_ || interrupted_) return connected;
  }
  const auto line = stream_->line(deadline);
  return line ? take(*line) : line.error();
}

// Opens the watch stream one revision early, so that a watch from exactly the compacted revision fails. etcd would
// accept that watch, but omit some events and the previous values.
Status EtcdWatch::connect() {
  {
    const std::lock_guard lock(mutex_);
    stream_ = std::make_unique<Connection>(members_->current());
  }
  arriving_ = {};
  const auto deadline = Clock::now() + kHeartbeat;
  Status done = stream_->connect(deadline);
  if (done) done = stream_->post(WatchRequest{std::max<Revision>(position_ - 1, 1), with_before_}, deadline);
  return done.error() == Error::WaitTimeout ? Error::ReadFault : done;
}

Status EtcdWatch::take(std::string_view line) {
  auto notice = watch_notice(line, stream_->format());
  if (!notice) return notice.error();
  if (notice->ended) stream_->close();
  if (notice->ended) return notice->compacted ? Error::InvalidData : Error::NoMoreItems;
  for (Event& event : notice->events) {
    if (event.kv.mod_rev < position_) continue;
    if (event.kv.mod_rev != arriving_.revision) finish_batch();
    arriving_.revision = event.kv.mod_rev;
    if (!Span{key_, end_}.contains(event.kv.key)) continue;
    if (with_before_ && !is_whole(event)) {
      stream_->close();
      return Error::InvalidData;
    }
    arriving_.events.push_back(std::move(event));
  }
  if (!notice->continued) finish_batch();
  return {};
}

void EtcdWatch::finish_batch() {
  const Revision revision = arriving_.revision;
  if (!arriving_.events.empty()) found_.push_back(std::move(arriving_));
  if (revision != 0) position_ = revision + 1;
  arriving_ = {};
}

void EtcdWatch::interrupt() {
  interrupted_ = true;
  wake();
}

void EtcdWatch::cancel() {
  cancelled_ = true;
  wake();
}

void EtcdWatch::wake() {
  const std::lock_guard lock(mutex_);
  if (stream_) stream_->wake();
}

}  // namespace clus::store::etcd
