#pragma once
// Tells a member that has stalled from one that is busy. Both leave a request unanswered, and both say from memory that
// they have a leader. But a large change holds up all members, and a stalled disk only one.
#include <chrono>
#include <list>
#include <mutex>
#include <optional>
#include <vector>

#include "store/etcd/connection.hpp"

namespace clus::store::etcd {

// Threads that wait at the same member share its connections.
class StallDetector {
 public:
  explicit StallDetector(std::chrono::milliseconds grace) : grace_(grace) {}

  // To be called again and again while a request waits at `silent`. Returns whether that has not answered a small read
  // for the grace time after another of `all` has.
  bool has_stalled(const net::Address& silent, const std::vector<net::Address>& all);

 private:
  struct Race {
    explicit Race(const net::Address& member) : suspect(member) {}

    Connection suspect;
    std::list<Connection> others;  // each with a read under way
    std::optional<net::Deadline> overtaken;
    net::Deadline looked = net::Clock::now();
  };

  static bool is_overtaken(Race& race, const std::vector<net::Address>& all);

  const std::chrono::milliseconds grace_;
  std::mutex mutex_;
  std::list<Race> races_;
};

}  // namespace clus::store::etcd
