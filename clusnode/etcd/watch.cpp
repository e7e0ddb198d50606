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

constexpr milliseconds kHeartbeat{1'000};  // while nothing comes, the newest revision is asked for so often
constexpr milliseconds kOverdue{3'000};    // a stream that owes a revision and is silent for so long is dead
constexpr milliseconds kHopeless{60'000};  // so long without a new revision that is owed, over any number of streams
constexpr milliseconds kGlance{250};       // a stream is listened to for so long before anything else is considered
constexpr milliseconds kRenewal{50};       // before the next stream
constexpr std::chrono::years kForever{1};  // what no clock could add to the present is cut off

// A change of a key that was there comes without what was before when that has been compacted meanwhile.
bool is_whole(const Event& event) { return event.before || (event.type == Event::Type::Put && event.kv.version == 1); }

}  // namespace

Result<Batch> EtcdWatch::next(std::int64_t timeout_ms) {
  auto batch = contain(Error::NoSystemResources, [&] { return wait(milliseconds(timeout_ms)); });
  // A line may be lost, and comes again with the next stream.
  if (batch.error() == Error::NoSystemResources && stream_) stream_->close();
  return batch;
}

// Asks for the newest revision, and reads the stream until it has come so far.
Result<Batch> EtcdWatch::wait(milliseconds timeout) {
  const auto start = Clock::now(), deadline = start + std::min<milliseconds>(timeout, kForever);
  Revision newest = 0;              // 0: to be asked for
  auto heard = start;               // when a majority or the stream last said something
  auto moved = start;               // when the stream last owed nothing, or brought some of it
  milliseconds overdue = kOverdue;  // doubles with each stream: what is owed may be large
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
    if (late && !owes && now < heard + kHeartbeat) continue;  // it was woken, or the time is up
    if (late && owes && now < heard + overdue) continue;
    if (late && owes) overdue *= 2;
    if (!late || owes) change_stream(received.error());
    newest = 0;
  }
}

// Takes a batch that comes by itself. While changes follow each other, that spares a question to the majority for each.
Status EtcdWatch::listen(net::Deadline deadline) {
  while (found_.empty() && has_stream() && !cancelled_ && !interrupted_ && Clock::now() < deadline) {
    const Error error = receive(deadline).error();
    if (error == Error::InvalidData) return error;
    if (error != Error::None && error != Error::WaitTimeout) change_stream(error);
  }
  return {};
}

// A member that has failed other requests is not waited for.
bool EtcdWatch::has_stream() const {
  return stream_ && stream_->connected() && stream_->address() == members_->current();
}

// The member that ended the stream in order may be well; one that is silent or gone is not.
void EtcdWatch::change_stream(Error reason) {
  if (reason != Error::NoMoreItems) members_->leave(stream_->address());
  stream_->close();
  std::this_thread::sleep_for(kRenewal);
}

// Takes one line of the stream, if any comes in time.
Status EtcdWatch::receive(net::Deadline deadline) {
  if (!has_stream()) {
    if (const Status connected = connect(); !connected || cancelled_ || interrupted_) return connected;
  }
  const auto line = stream_->line(deadline);
  return line ? take(*line) : line.error();
}

// Asks for one revision more than it needs. etcd still sends the changes of the revision that it was compacted to, but not
// all of them, and not what was there before; here they are compacted, too.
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
  auto notice = watch_notice(line);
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
