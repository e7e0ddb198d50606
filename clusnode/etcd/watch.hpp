#pragma once
// Implements Watch on an etcd watch stream.
#include <algorithm>
#include <atomic>
#include <chrono>
#include <deque>
#include <memory>
#include <mutex>

#include "store/etcd/connection.hpp"
#include "store/etcd/members.hpp"

namespace clus::store::etcd {

// Watches a key range by streaming the changes of all keys and filtering them. Seeing every revision lets the watch
// detect a dead connection, which a filtered etcd stream could not distinguish from a range without changes.
class EtcdWatch final : public Watch {
 public:
  EtcdWatch(std::shared_ptr<Members> members, Bytes key, Bytes end, Revision from, bool with_before)
      : members_(std::move(members)),
        key_(std::move(key)),
        end_(std::move(end)),
        with_before_(with_before),
        position_(std::max<Revision>(from, 2)) {}  // revision 1 has no events

  Result<Batch> next(std::int64_t timeout_ms) override;
  void interrupt() override;
  void cancel() override;

 private:
  Result<Batch> wait(std::chrono::milliseconds timeout);
  Status listen(net::Deadline deadline);
  bool has_stream() const;
  Status receive(net::Deadline deadline);
  void change_stream(Error reason);
  Status connect();
  Status take(std::string_view line);
  void finish_batch();
  void wake();

  const std::shared_ptr<Members> members_;
  const Bytes key_, end_;
  const bool with_before_;
  Revision position_;  // the first revision that is not completely received
  Batch arriving_;     // events of the revision that is still being received
  std::deque<Batch> found_;
  std::mutex mutex_;  // guards replacing stream_ against wake() from another thread
  std::unique_ptr<Connection> stream_;
  std::atomic<bool> interrupted_{false}, cancelled_{false};
};

}  // namespace clus::store::etcd
