#pragma once
// The daemon's side of protocol.hpp. Serves reads from the local replica, and answers a write once the replica has it.
#include <condition_variable>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <thread>

#include "base/clock.hpp"
#include "http/http_server.hpp"
#include "replica/replica.hpp"
#include "store/owner.hpp"
#include "store/remote/protocol.hpp"

namespace clus::store::remote {

// Decides what the sender of a request may change, and is notified of each write's result. A refusal must record an
// explanation with cause::keep().
class Permit {
 public:
  virtual ~Permit() = default;

  // Fails if the write is forbidden. Otherwise returns additional guards, which must hold for the write to be
  // permitted.
  virtual Result<std::vector<Guard>> check_change(const Txn& txn) = 0;
  virtual Status check_hold(const std::string& id) = 0;
  virtual void note_change(const Txn& txn, const Result<TxnResult>& result) = 0;
};

// Handles the store requests of client processes. Must outlive the HTTP server that calls it.
class Service {
 public:
  using WriteGate = std::function<Result<TxnResult>(const Txn&)>;

  // `folder` is where `replica` keeps its files. Transactions with guards or writes go to `write_gate` if it is set,
  // otherwise to copy().
  Service(Replica& replica, const std::string& folder, Owners& owners, const Clock& clock, WriteGate write_gate = {});

  static net::Limits limits();  // the limits for the HTTP server that calls serve()
  void serve(const net::Request& request, net::Reply reply, Permit& permit);
  // Answers any request of the protocol with `error` and the explanation that this thread has recorded for it.
  static void refuse(net::Reply& reply, Error error);

  Store& copy() noexcept { return *copy_; }

 private:
  struct Client {
    const std::shared_ptr<net::Caller>& caller;
    Permit& permit;
  };

  template <class Request>
  bool serve_as(const net::Request& request, net::Reply& reply, Permit& permit);

  Result<TxnResult> answer(const TxnRequest& request, const Client& client);
  Result<RangeResult> answer(const RangeRequest& request, const Client&);
  Result<Revision> answer(const CatchUpRequest&, const Client&);
  static Result<Nothing> answer(const CompactRequest&, const Client&);
  Result<ChangesRequest::Answer> answer(const ChangesRequest& request, const Client&);
  Result<Nothing> answer(const HoldRequest& request, const Client& client);
  Result<Nothing> answer(const ReleaseRequest&, const Client& client);
  Result<bool> answer(const HeldRequest& request, const Client&);
  Result<TimeRequest::Answer> answer(const TimeRequest&, const Client&);

  Result<Revision> reach(Revision seen);
  Result<TxnResult> perform(const Txn& txn, const Client& client);
  Result<Revision> current_revision();
  void park(const net::Request& request, net::Reply reply);
  void wake_parked(const std::stop_token& stop);

  Replica& replica_;
  Owners& owners_;
  const Clock& clock_;
  const std::unique_ptr<Store> copy_;
  const WriteGate write_gate_;
  std::mutex mutex_;  // guards the following members
  std::map<std::shared_ptr<net::Caller>, std::unique_ptr<Owners::Hold>> holds_;
  std::list<net::Reply> parked_;  // replies to pending WaitRequests, which occupy no thread
  Revision parked_at_ = 0;        // the replica's last change when the first pending WaitRequest arrived
  std::condition_variable_any has_parked_;
  std::jthread waker_{[this](const std::stop_token& stop) { wake_parked(stop); }};
};

}  // namespace clus::store::remote
