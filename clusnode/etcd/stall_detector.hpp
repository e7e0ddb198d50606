#pragma once
// Distinguishes a stalled etcd member from a busy one. Both leave requests unanswered and still report a leader. But a
// large write delays all members, while a stalled disk delays only one.
#include <chrono>
#include <list>
#include <mutex>
#include <optional>
#include <vector>

#include "store/etcd/connection.hpp"

namespace clus::store::etcd {

// Detects a stalled etcd member by racing a read on it against reads on the other members. Thread-safe; threads that
// wait for the same member share one race.
class StallDetector {
 public:
  explicit StallDetector(std::chrono::milliseconds grace) : grace_(grace) {}

  // Returns whether the member `silent` has stalled: it still has not answered a small read, a grace period after
  // another member of `all` did. Call this repeatedly while a request waits for `silent`.
  bool has_stalled(const net::Address& silent, const std::vector<net::Address>& all);

 private:
  struct Race {
    explicit Race(const net::Address& member) : suspect(member) {}

    Connection suspect;
    std::list<Connection> others;  // connections to the other members, each with a pending read
    std::optional<net::Deadline> overtaken;
    net::Deadline looked = net::Clock::now();
  };

  static bool is_overtaken(Race& race, const std::vector<net::Address>& all);

  const std::chrono::milliseconds grace_;
  std::mutex mutex_;
  std::list<Race> races_;
};

}  // namespace clus::store::etcd
