#include "service/service.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "service/read_limit.hpp"
#include "store/copy/copy_store.hpp"
#include "store/remote/wire.hpp"
#include "store/rules.hpp"

namespace clus::store::remote {
namespace {

constexpr std::int64_t kLongestWait_ms = 1'000;
constexpr std::size_t kEnoughChanges = 256u << 10;  // byte limit after which an answer takes no more changes

template <class T>
void send(net::Reply& reply, const Result<T>& result) {
  const Error error = result.error();
  reply.answer(200, result ? to_wire(error, *result) : to_wire(error, std::string(cause::kept_for(error))),
               "application/octet-stream");
}

// Raises the revision of a result to at least `revision`. The replica reports the revision of its last change, which a
// client that has seen a later one would mistake for a rollback.
void raise_revision_to(Revision revision, RangeResult& read) { read.revision = std::max(read.revision, revision); }

void raise_revision_to(Revision revision, TxnResult& result) {
  result.revision = std::max(result.revision, revision);
  for (Response& response : result.responses)
    if (auto* const read = std::get_if<RangeResult>(&response)) raise_revision_to(revision, *read);
}

}  // namespace

Service::Service(Replica& replica, const std::string& folder, Owners& owners, const Clock& clock, WriteGate write_gate)
    : replica_(replica),
      owners_(owners),
      clock_(clock),
      copy_(make_copy_store(folder, {std::shared_ptr<void>(), &replica.origin()})),
      write_gate_(std::move(write_gate)) {}

net::Limits Service::limits() {
  return {.connections = 4'000, .heartbeat = std::chrono::milliseconds(250), .tells_progress = true, .handlers = 32};
}

template <class Request>
bool Service::serve_as(const net::Request& request, net::Reply& reply, Permit& permit) {
  if (request.target != Request::kTarget) return false;
  const auto asked = from_wire<Request>(request.body, kMaxOps);
  send<typename Request::Answer>(reply, asked ? answer(*asked, {request.caller, permit}) : asked.error());
  return true;
}

void Service::refuse(net::Reply& reply, Error error) { send<Nothing>(reply, error); }

void Service::serve(const net::Request& request, net::Reply reply, Permit& permit) {
  cause::forget();
  if (request.target == WaitRequest::kTarget) return park(request, std::move(reply));
  const bool is_known =
      serve_as<TxnRequest>(request, reply, permit) || serve_as<RangeRequest>(request, reply, permit) ||
      serve_as<CatchUpRequest>(request, reply, permit) || serve_as<CompactRequest>(request, reply, permit) ||
      serve_as<ChangesRequest>(request, reply, permit) || serve_as<HoldRequest>(request, reply, permit) ||
      serve_as<ReleaseRequest>(request, reply, permit) || serve_as<HeldRequest>(request, reply, permit) ||
      serve_as<TimeRequest>(request, reply, permit);
  if (!is_known) reply.answer(404, R"({"error":"This version of clusnode does not know the request."})");
}

Result<TimeRequest::Answer> Service::answer(const TimeRequest&, const Client&) {
  // Fail unless the replica is current, because until then the daemon may not know the shared time.
  if (const auto current = current_revision(); !current) return current.error();
  return TimeRequest::Answer{clock_.now(), clock_.utc_offset()};
}

// Waits for the replica to reach revision `seen`, which the client may have learned from another daemon. Returns
// `seen`, or 0 if the replicated store itself is not that far.
Result<Revision> Service::reach(Revision seen) {
  if (const auto newest = seen > replica_.revision() ? copy_->catch_up() : seen; !newest) return newest;
  return seen <= replica_.revision() ? seen : 0;
}

Result<Revision> Service::current_revision() {
  const auto found = copy_->range({.key = Bytes(kNoEnd)});
  if (!found) return found.error();
  return found->revision;
}

Result<TxnResult> Service::answer(const TxnRequest& request, const Client& client) {
  const auto reached = reach(request.seen);
  if (!reached) return reached.error();
  auto result = perform(request.txn, client);
  if (result && !writes(request.txn)) raise_revision_to(*reached, *result);
  return result;
}

Result<TxnResult> Service::perform(const Txn& txn, const Client& client) {
  const bool changes = writes(txn);
  if (!changes && txn.guards.empty()) return read_within_limit(*copy_, txn);
  const auto conditions = changes ? client.permit.check_change(txn) : std::vector<Guard>();
  if (!conditions) return conditions.error();
  if (const Status modest = check_overlap(txn); !modest) return modest.error();
  Txn guarded;
  if (!conditions->empty()) {
    guarded = txn;
    guarded.guards.insert(guarded.guards.end(), conditions->begin(), conditions->end());
  }
  const Txn& sent = conditions->empty() ? txn : guarded;
  auto result = write_gate_ ? write_gate_(sent) : copy_->txn(sent);
  if (changes) client.permit.note_change(txn, result);
  return result;
}

Result<RangeResult> Service::answer(const RangeRequest& request, const Client&) {
  const auto reached = reach(request.seen);
  if (!reached) return reached.error();
  auto result = copy_->range(request.query, request.at);
  if (result && request.at == 0) raise_revision_to(*reached, *result);
  return result;
}

Result<Revision> Service::answer(const CatchUpRequest&, const Client&) { return copy_->catch_up(); }

Result<Nothing> Service::answer(const CompactRequest&, const Client&) {
  return cause::keep(Error::AccessDenied, "No program may compact a site. Its daemons drop old history by themselves.");
}

Result<ChangesRequest::Answer> Service::answer(const ChangesRequest& request, const Client&) {
  if (const auto reached = reach(request.seen); !reached) return reached.error();
  const auto newest = current_revision();
  if (!newest) return newest.error();
  const auto watch = copy_->watch(request.key, request.end, request.from);
  if (!watch) return watch.error();
  ChangesRequest::Answer changes{.next = request.from};
  for (std::size_t bytes = 0; bytes < kEnoughChanges;) {
    auto batch = (*watch)->next(0);
    if (batch.error() == Error::WaitTimeout) {
      changes.next = std::max(changes.next, *newest + 1);
      break;
    }
    if (!batch) return batch.error();
    bytes += bytes_of(*batch);
    changes.next = batch->revision + 1;
    changes.batches.push_back(*std::move(batch));
  }
  return changes;
}

void Service::park(const net::Request& request, net::Reply reply) {
  const auto asked = from_wire<WaitRequest>(request.body);
  if (!asked) return send<Nothing>(reply, asked.error());
  const std::lock_guard lock(mutex_);
  const Revision now = replica_.last_change();
  if (now >= asked->revision) return send<Nothing>(reply, Nothing{});
  if (parked_.empty()) parked_at_ = now;
  parked_.push_back(std::move(reply));
  has_parked_.notify_one();
}

void Service::wake_parked(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (has_parked_.wait(lock, stop, [this] { return !parked_.empty(); })) {
    const Revision last = parked_at_;
    lock.unlock();
    replica_.await_change(last, kLongestWait_ms);
    lock.lock();
    for (net::Reply& reply : std::exchange(parked_, {})) send<Nothing>(reply, Nothing{});
  }
}

// Acquires a liveness lock for the client's connection. Like the other lock requests, reads the replica first to fail
// fast without a majority, and never releases a lock under the mutex.

Result<Nothing> Service::answer(const HoldRequest& request, const Client& client) {
  if (const auto current = current_revision(); !current) return current.error();
  if (const Status allowed = client.permit.check_hold(request.id); !allowed) return allowed.error();
  auto hold = owners_.hold(request.id);
  if (!hold) return hold.error();
  std::unique_lock lock(mutex_);
  const auto [entry, is_first] = holds_.try_emplace(client.caller);
  entry->second.swap(*hold);
  lock.unlock();
  if (is_first) {
    client.caller->when_gone([this, entry = entry] {
      std::unique_lock again(mutex_);
      const auto ended = holds_.extract(entry);
      again.unlock();
    });
  }
  return Nothing{};
}

Result<Nothing> Service::answer(const ReleaseRequest&, const Client& client) {
  if (const auto current = current_revision(); !current) return current.error();
  std::unique_ptr<Owners::Hold> ended;
  const std::lock_guard lock(mutex_);
  if (const auto entry = holds_.find(client.caller); entry != holds_.end()) ended = std::move(entry->second);
  return Nothing{};
}

Result<bool> Service::answer(const HeldRequest& request, const Client&) {
  if (const auto current = current_revision(); !current) return current.error();
  return owners_.held(request.id);
}

}  // namespace clus::store::remote
