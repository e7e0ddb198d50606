// Leaders that die, freeze or are cut off while two clients write and one watches: what is acknowledged stays, nothing is done
// twice, and the watch misses nothing.
// CLUS_ETCD_FAULTS=100 lets each of these happen a hundred times.
#include <algorithm>
#include <condition_variable>
#include <cstdlib>
#include <thread>

#include "../stores.hpp"

namespace clus::store::test {
namespace {

// Creates one key after the other, and remembers how each attempt ended.
class Writer {
 public:
  Writer(std::string prefix, Opened opened) : prefix_(std::move(prefix)), opened_(std::move(opened)) {}
  ~Writer() { stop(); }
  Writer(const Writer&) = delete;
  Writer& operator=(const Writer&) = delete;

  void wait_for(std::size_t acknowledged) {
    std::unique_lock lock(mutex_);
    const std::size_t enough = acknowledged_ + acknowledged;
    EXPECT_TRUE(changed_.wait_for(lock, std::chrono::milliseconds(kLong_ms), [&] { return acknowledged_ >= enough; }));
  }
  void stop() {
    stops_ = true;
    if (thread_.joinable()) thread_.join();
  }

  // What was acknowledged is there, what was refused is not, and nothing was done twice.
  void expect_each_once_in(Store& store) const {
    const auto found = read(store, below(prefix_));
    auto next = found.kvs.begin();
    for (std::size_t i = 0; i < ends_.size(); ++i) {
      const bool there = next != found.kvs.end() && next->key == key(i);
      if (ends_[i] != Error::OutcomeUnknown) {
        EXPECT_EQ(there, ends_[i] == Error::None) << key(i);
      }
      if (!there) continue;
      EXPECT_EQ(next->version, 1) << key(i);
      ++next;
    }
    EXPECT_EQ(next, found.kvs.end());
  }

 private:
  std::string key(std::size_t i) const { return prefix_ + std::to_string(10'000'000 + i); }

  void run() {
    while (!stops_) {
      const Error end = opened_.store->txn(put_of(key(ends_.size()), "")).error();
      EXPECT_TRUE(end == Error::None || end == Error::OutcomeUnknown || end == Error::Unavailable) << to_win32(end);
      ends_.push_back(end);
      if (end != Error::None) continue;
      std::unique_lock lock(mutex_);
      ++acknowledged_;
      changed_.notify_all();
      lock.unlock();
      std::this_thread::sleep_for(std::chrono::milliseconds(5));  // leaves the processor to the others
    }
  }

  const std::string prefix_;
  const Opened opened_;
  std::vector<Error> ends_;  // for the thread, while it runs
  std::atomic<bool> stops_{false};
  std::mutex mutex_;
  std::condition_variable changed_;
  std::size_t acknowledged_ = 0;  // under the mutex
  std::thread thread_{[this] { run(); }};
};

// Follows every change until that of the key "end". Each writes one key.
void expect_every_revision(Store& store) {
  const auto watch = *store.watch(Bytes(1, '\0'), Bytes(1, '\0'), 2);
  for (Revision expected = 2;;) {
    const auto batch = watch->next(kLong_ms);
    if (batch.error() == Error::Unavailable) continue;  // an election may take longer than the store waits
    ASSERT_EQ(batch.error(), Error::None);
    ASSERT_EQ(batch->revision, expected++);
    if (batch->events.at(0).kv.key == "end") return;
  }
}

struct Fault {
  const char* name;
  void (*begin)(EtcdMembers& members, std::size_t leader);
  void (*end)(EtcdMembers& members, std::size_t leader);
};
const Fault kFaults[] = {
    {"killed", [](auto& members, auto leader) { members.kill(leader); },
     [](auto& members, auto leader) { members.start(leader); }},
    {"frozen", [](auto& members, auto leader) { members.stop(leader); },
     [](auto& members, auto leader) { members.go_on(leader); }},
    {"cut_off", [](auto& members, auto leader) { members.cut_off(leader); },
     [](auto& members, auto /*leader*/) { members.join(); }},
};

class Leader : public testing::TestWithParam<Fault> {
 protected:
  static int rounds() {
    const char* const wanted = std::getenv("CLUS_ETCD_FAULTS");
    return wanted != nullptr ? std::max(std::atoi(wanted), 1) : 1;
  }
};
INSTANTIATE_TEST_SUITE_P(that_is, Leader, testing::ValuesIn(kFaults),
                         [](const auto& row) { return std::string(row.param.name); });

TEST_P(Leader, takes_no_write_along_and_costs_a_watch_no_revision) {
  const auto members = EtcdMembers::take_new(true);
  const std::size_t first = members->leader();
  Writer one("one/", members->open(first)), two("two/", members->open((first + 1) % EtcdMembers::kCount));
  std::thread follower([store = members->open(first).store] { expect_every_revision(*store); });
  const auto both_write = [&] {
    one.wait_for(10);
    two.wait_for(10);
  };
  for (int round = rounds(); round > 0 && !HasFailure(); --round) {
    const std::size_t leader = members->leader();
    both_write();
    GetParam().begin(*members, leader);
    both_write();
    GetParam().end(*members, leader);
    both_write();
  }
  one.stop();
  two.stop();
  members->leader();
  put(*members->open().store, "end", "");
  follower.join();
  for (std::size_t i = 0; i < EtcdMembers::kCount; ++i) {
    const Opened opened = members->open_only(i);
    one.expect_each_once_in(*opened.store);
    two.expect_each_once_in(*opened.store);
  }
}

}  // namespace
}  // namespace clus::store::test
