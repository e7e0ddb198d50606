#include "replica/replica.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <thread>
#include <utility>

#include "base/error_names.hpp"
#include "base/log.hpp"
#include "base/sleep.hpp"
#include "replica/writer.hpp"
#include "store/rules.hpp"
#include "store/sqlite/failure.hpp"

namespace clus::store {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;
using Clock = std::chrono::steady_clock;

constexpr milliseconds kQuestionEvery = 500ms;
constexpr milliseconds kSilence = 3'000ms;  // a watch that lags and delivers nothing for this long is restarted
constexpr milliseconds kPause = 50ms, kLongestPause = 1'000ms;  // backoff between two replication attempts

// Readers give up this much earlier than requests to the replicated store time out, to allow for their coarse clock.
constexpr milliseconds kEarlier = 20ms;
constexpr std::size_t kRows = 1'000;  // rows per request while the replica is reloaded

template <class T>
T value_of(Result<T> result) {
  if (!result) throw Failure{result.error()};
  return *std::move(result);
}

bool has_changed(const TxnResult& result) {
  return std::any_of(result.responses.begin(), result.responses.end(), [](const Response& response) {
    const auto* const erased = std::get_if<DeleteResult>(&response);
    return std::holds_alternative<PutResult>(response) || (erased != nullptr && erased->deleted != 0);
  });
}

class Follower final : public Replica {
 public:
  Follower(Store& origin, const std::string& folder, const ReplicaOptions& options)
      : origin_(origin),
        name_(options.origin),
        overhear_(options.overhear),
        last_contact_(options.last_contact),
        before_current_(options.before_current),
        copy_(folder, options.kept, options.left_out),
        page_(folder + "/copy"),
        changes_(*this),
        thread_([this] { run(); }),
        heartbeat_([this](const std::stop_token& stop) { beat(stop); }) {}
  Follower(const Follower&) = delete;
  Follower& operator=(const Follower&) = delete;

  ~Follower() override {
    {
      const std::lock_guard lock(mutex_);
      stops_ = true;
      if (watch_ != nullptr) watch_->cancel();
    }
    stopped_.notify_all();
    thread_.join();
  }

  Revision revision() const noexcept override { return copy_.revision(); }
  Usage usage() const override { return copy_.usage(); }
  Revision last_change() const noexcept override { return copy_.last_change(); }
  void await_change(Revision last, std::int64_t timeout_ms) override {
    const auto deadline = Clock::now() + milliseconds(timeout_ms);
    for (;;) {
      const std::uint32_t ticket = page_.ticket();
      const auto left = std::chrono::ceil<milliseconds>(deadline - Clock::now());
      if (last_change() != last || left <= 0ms) return;
      page_.follow();
      page_.wait(ticket, left.count());
    }
  }
  Error fault() const noexcept override { return fault_; }
  Status wait(Revision revision, std::int64_t timeout_ms) override {
    const auto deadline = Clock::now() + milliseconds(timeout_ms);
    while (!page_.await(revision, std::chrono::ceil<milliseconds>(deadline - Clock::now()).count())) {
      if (Clock::now() >= deadline) return Error::WaitTimeout;
      sleep_us(std::chrono::microseconds(kPause).count());  // avoid spinning: await() fails at once without etcd
    }
    return {};
  }
  Store& origin() noexcept override { return changes_; }

 private:
  // Forwards to the replicated store. A write that gets the replica's next revision is applied to the replica at once.
  class Changes final : public Store {
   public:
    explicit Changes(Follower& follower) : follower_(follower) {}

    Result<TxnResult> txn(const Txn& txn) override {
      const Revision before = follower_.revision();
      auto result = follower_.origin_.txn(txn);
      if (result && has_changed(*result)) follower_.take(before, *result, result->succeeded ? txn.then : txn.otherwise);
      return result;
    }
    Result<RangeResult> range(const Range& query, Revision at) override { return follower_.origin_.range(query, at); }
    Result<std::unique_ptr<Watch>> watch(Bytes key, Bytes end, Revision from) override {
      return follower_.origin_.watch(std::move(key), std::move(end), from);
    }
    Status compact(Revision revision) override {
      const Status done = follower_.origin_.compact(revision);
      return done ? follower_.forget_before(revision) : done;
    }
    std::uint64_t change_count() const noexcept override { return follower_.origin_.change_count(); }

   private:
    Follower& follower_;
  };

  // Marks replication as active while this object lives: other threads may then apply their own writes to the replica.
  // The destructor marks the replica as not current.
  class Session {
   public:
    Session(Follower& follower, Watch& watch) : follower_(follower) {
      const std::lock_guard lock(follower_.mutex_);
      if (follower_.stops_) throw Failure{Error::Aborted};
      if (follower_.to_forget_ != 0) follower_.copy_.forget_before(follower_.to_forget_);
      follower_.to_forget_ = 0;
      follower_.watch_ = &watch;
    }
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;
    ~Session() {
      const std::lock_guard lock(follower_.mutex_);
      follower_.watch_ = nullptr;
      follower_.copy_.page().doubt();
    }

   private:
    Follower& follower_;
  };

  // Applies a write made through this daemon to the replica at once, if it has the next revision. Errors are ignored,
  // because the watch delivers the same change.
  void take(Revision before, const TxnResult& result, const std::vector<Op>& changes) noexcept {
    (void)contain([&]() -> Status {
      const std::lock_guard lock(mutex_);
      if (watch_ == nullptr) return {};
      if (result.revision <= before) watch_->cancel();  // the store's revision went back, so resynchronize
      if (result.revision == copy_.revision() + 1) copy_.apply(result.revision, changes);
      return {};
    });
  }

  void take(const Batch& batch) {
    const std::lock_guard lock(mutex_);
    if (batch.revision > copy_.revision()) copy_.apply(batch);
  }

  Status forget_before(Revision revision) {
    return contain([&]() -> Status {
      const std::lock_guard lock(mutex_);
      if (watch_ != nullptr)
        copy_.forget_before(revision);
      else
        to_forget_ = std::max(to_forget_, revision);
      return {};
    });
  }

  // The heartbeat thread. Updates the status page, so that readers can distinguish a daemon that waits for etcd from a
  // dead one.
  void beat(const std::stop_token& stop) {
    std::unique_lock lock(page_mutex_);
    while (!beats_.wait_for(lock, stop, kQuestionEvery, [&] { return stop.stop_requested(); })) {
      copy_.beat(fault_);
      if (!last_contact_ || !is_open_) continue;  // do not keep readers waiting if the files cannot be opened
      lock.unlock();
      const auto contact = contain([this] { return Result(last_contact_()); });
      lock.lock();
      if (contact && is_open_) expect(*contact);
    }
  }

  void expect(Clock::time_point contact) {
    const auto age_ms = (std::chrono::ceil<milliseconds>(Clock::now() - contact) + kEarlier).count();
    if (age_ms < kPatience_ms) copy_.page().expect(CopyClock::now_ms() - static_cast<std::uint32_t>(age_ms));
  }

  void run() noexcept {
    milliseconds pause{0};
    for (;;) {
      const Revision before = copy_.revision();
      const Error error = contain([this] { return session(); }).error();
      if (error == Error::InvalidData) is_stale_ = true;
      if (error == Error::DatabaseCorrupt) copy_.discard();
      is_open_ = is_open_ && (error == Error::InvalidData || error == Error::Aborted || error == Error::Unavailable);
      note_fault(is_open_ ? Error::None : error);
      // Discard a replica that has outgrown the disk. The next attempt reloads the state, which may have shrunk by
      // then.
      if (fault_ == Error::DiskFull && copy_.is_oversized()) copy_.discard();

      std::unique_lock lock(mutex_);
      if (stops_) return;
      if (error != Error::Aborted && error != std::exchange(logged_error_, error))
        log::warning("store: the local replica in " + copy_.folder() + " cannot follow: " + error_in_words(error));
      pause = copy_.revision() != before ? 0ms : std::clamp(2 * pause, kPause, kLongestPause);
      stopped_.wait_for(lock, pause, [this] { return stops_.load(); });
    }
  }

  // Publishes why the replica cannot be written, or Error::None. Reports DiskFull if almost no space is left, because a
  // full file system can also appear as a write or mmap error.
  void note_fault(Error error) noexcept {
    constexpr std::uintmax_t kNextToNothing = 64 << 10;
    std::error_code unknown;
    if (error != Error::None && std::filesystem::space(copy_.folder(), unknown).available < kNextToNothing)
      error = Error::DiskFull;
    const std::lock_guard lock(page_mutex_);
    fault_ = error;
    copy_.beat(error);
  }

  // Opens the replica, and replicates changes until an error occurs. InvalidData means that the replica must be
  // reloaded; after Aborted, the next call checks whether it must.
  Status session() {
    if (!is_open_) {
      const std::lock_guard lock(page_mutex_);
      copy_.open();
    }
    is_open_ = true;
    auto watch = resume();
    if (!watch) watch = renew();
    is_stale_ = false;
    if (before_current_) before_current_();
    const Session session(*this, *watch);
    return follow(*watch);
  }

  Revision newest() {
    const Revision revision = value_of(origin_.catch_up());
    expect(Clock::now());
    return revision;
  }
  std::unique_ptr<Watch> watch_from(Revision revision) { return value_of(origin_.follow(revision)); }

  // Returns a watch on the replicated store that continues after the replica's revision. Returns null if the replica
  // must be reloaded, as when the store's history lacks that revision.
  std::unique_ptr<Watch> resume() {
    const Revision mine = copy_.revision(), newest = this->newest();
    if (is_stale_ || copy_.page().origin() != name_ || newest < mine) return nullptr;
    if (mine == 1) return newest == 1 ? watch_from(2) : nullptr;
    auto watch = watch_from(mine);
    const auto batch = watch->next(kSilence.count());
    if (!batch && batch.error() != Error::InvalidData) throw Failure{Error::Unavailable};
    return batch && copy_.has(*batch) ? std::move(watch) : nullptr;
  }

  std::unique_ptr<Watch> renew() {
    Range query{.key = Bytes(kNoEnd), .end = Bytes(kNoEnd), .limit = kRows, .uncounted = true};
    RangeResult rows = value_of(origin_.range(query, 0));
    const Revision revision = rows.revision;
    Batch newest{revision, {}};
    if (revision > 1)
      newest = value_of(value_of(origin_.watch(Bytes(kNoEnd), Bytes(kNoEnd), revision))->next(kSilence.count()));
    if (newest.revision != revision) throw Failure{Error::InvalidData};
    copy_.page().set_origin("");
    copy_.replace(newest, [&] {
      if (stops_) throw Failure{Error::Aborted};
      const bool more = std::exchange(rows.more, false);
      std::vector<Kv> found = std::exchange(rows.kvs, {});
      if (more) {
        query.key = found.back().key + '\0';
        rows = value_of(origin_.range(query, revision));
      }
      return found;
    });
    copy_.page().set_origin(name_);
    return watch_from(revision + 1);
  }

  Status follow(Watch& watch) {
    auto question = Clock::now(), moved = question;
    std::uint32_t asked_ms = 0;
    Revision owed = 0;
    for (;;) {
      const auto now = Clock::now();
      if (now >= question) {
        if (!copy_.is_in_place()) return Error::ReadFault;
        const Revision before = copy_.revision();
        asked_ms = CopyClock::now_ms();
        owed = newest();
        if (owed < before) return Error::Aborted;
        question = now + kQuestionEvery;
      }
      if (copy_.revision() >= owed) {
        if (fault_ != Error::None) note_fault(Error::None);
        copy_.page().confirm(asked_ms);
        if (std::exchange(logged_error_, Error::None) != Error::None)
          log::info("store: the local replica in " + copy_.folder() + " is current");
        moved = now;
      }
      const auto left = std::chrono::ceil<milliseconds>(question - Clock::now());
      const auto batch = watch.next(std::max(left, 0ms).count());
      // The watch was compacted or reset. Restart replication, which checks whether the replica must be reloaded.
      if (batch.error() == Error::InvalidData) return Error::Aborted;
      if (!batch && batch.error() != Error::WaitTimeout) return batch.error();
      if (!batch && copy_.revision() < owed && Clock::now() - moved > kSilence) return Error::Unavailable;
      if (!batch) continue;
      if (overhear_) overhear_(*batch);
      take(*batch);
      moved = Clock::now();
    }
  }

  Store& origin_;
  const std::string name_;
  const std::function<void(const Batch&)> overhear_;
  const std::function<Clock::time_point()> last_contact_;
  const std::function<void()> before_current_;
  CopyWriter copy_;  // only thread_ writes the database, or others under mutex_ while watch_ is set
  CopyPageReader page_;
  Changes changes_;
  std::mutex mutex_;
  std::condition_variable stopped_;
  Watch* watch_ = nullptr;          // the watch on the replicated store, or null; guarded by mutex_
  Revision to_forget_ = 0;          // revision to compact the replica to once replication resumes, or 0
  std::atomic<bool> stops_{false};  // tells the replication thread to exit; written under mutex_
  std::mutex page_mutex_;           // blocks the heartbeat thread while the status page is replaced
  std::condition_variable_any beats_;
  std::atomic<bool> is_open_{false};       // whether the replica's files are open; written only by thread_
  std::atomic<Error> fault_{Error::None};  // why the replica cannot be written; written only by thread_
  bool is_stale_ = false;                  // the replica must be reloaded; used only by thread_
  Error logged_error_ = Error::None;       // the last error that was logged; used only by thread_
  std::jthread thread_, heartbeat_;        // declared last, because the threads use all other members
};

}  // namespace

Result<std::unique_ptr<Replica>> start_replica(Store& origin, const std::string& folder,
                                               const ReplicaOptions& options) {
  return contain([&]() -> Result<std::unique_ptr<Replica>> {
    if (options.origin.size() > CopyPage::kOriginSize) return Error::InvalidParameter;
    return std::unique_ptr<Replica>(std::make_unique<Follower>(origin, folder, options));
  });
}

}  // namespace clus::store
