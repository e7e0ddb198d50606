#pragma once
// Requests to a cluster of etcd members, of which one is asked until it fails. A request has one of four ends: an answer,
// a refusal, Unavailable, or, when it was to change something, OutcomeUnknown.
//
//   - A change is sent only to a member that has just shown that it follows a leader, so that it is rarely lost.
//   - A request waits for a leader up to kPatience. Then it ends with Unavailable.
//   - A request that only reads is asked again, here or elsewhere. One that changes something never is, once it was sent.
//   - etcd may make the change that fills it, and refuse it all the same. So a change ends with DiskFull only when the
//     revision shows that it was not made. Otherwise its outcome is unknown, and the next attempt tells.
#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "store/etcd/connection.hpp"
#include "store/etcd/stall_detector.hpp"
#include "store/store.hpp"

namespace clus::store::etcd {

inline constexpr std::chrono::milliseconds kPatience{kPatience_ms};

struct Timing {
  std::chrono::milliseconds silence{1'000};   // of a member, before it is asked whether it has a leader
  std::chrono::milliseconds proof{2'000};     // for the answer to that
  std::chrono::milliseconds longest{30'000};  // of a request in all, even at a member that follows a leader

  // Somebody calls last_contact() all the time, as a daemon does. Then kPatience counts from that contact, so requests that follow
  // each other wait no longer than one. And a member's word that it has a leader is proof enough: while it applies a large change,
  // it answers no read. It is left only when another member does.
  bool is_polled = false;
};

class Members {
 public:
  explicit Members(std::vector<net::Address> addresses, const Timing& timing = {})
      : timing_(timing), addresses_(std::move(addresses)) {}

  // The body of the answer. A request that may be repeated changes nothing, or the same thing twice. `last`: of the time
  // without a leader.
  Result<std::string> ask(std::string_view path, const std::string& body, bool repeatable,
                          net::Deadline last = net::Clock::now() + kPatience) {
    return ask_for(GatewayRequest{path, body}, repeatable, last);
  }
  Result<std::string> ask_for(const Request& request, bool repeatable,
                              net::Deadline last = net::Clock::now() + kPatience);

  // What a majority knows now; `at` 0: the newest revision.
  Result<RangeResult> range(const Range& query, Revision at = 0, net::Deadline last = net::Clock::now() + kPatience);
  Result<Revision> revision(net::Deadline last = net::Clock::now() + kPatience);

  // Returns the latest time at which there surely was a majority. Asks a member when that is a while ago.
  net::Clock::time_point last_contact();

  // The member that is asked now; the next one when that has failed.
  net::Address current() const;
  void leave(const net::Address& failed);
  std::vector<net::Address> all() const;

  // Names the members anew, at least one. The one that is asked now stays so if it is among them, unless `to_first` is set.
  void use(std::vector<net::Address> addresses, bool to_first);

 private:
  struct Line {
    explicit Line(const net::Address& address) : http(address) {}

    Connection http;
    net::Clock::time_point heard{};  // when the member last had a leader
    std::string term;                // of that leader
  };

  void hear(Line& line, const net::Answer& answer, std::chrono::milliseconds age = {});
  Error end_at_quota(Revision before);
  std::unique_ptr<Line> take();
  void give_back(std::unique_ptr<Line> line);

  // These put `last` off whenever the member shows that it has a leader.
  Status send(Line& line, const Request& request, bool repeatable, net::Deadline& last);
  Result<net::Answer> await_answer(Line& line, net::Deadline& last);
  Status follow_leader(Line& line, net::Deadline& last);

  const Timing timing_;
  StallDetector stalls_{timing_.proof};
  std::atomic<net::Deadline> heard_{net::Clock::now()};  // when any member last had a leader
  std::atomic<Revision> seen_{0};                        // in some recent answer
  mutable std::mutex mutex_;                             // of what follows
  std::vector<net::Address> addresses_;
  std::size_t current_ = 0;
  std::vector<std::unique_ptr<Line>> idle_;
};

const Range& smallest_read();

// Without a leader the member refuses at once, instead of waiting for one.
const net::Headers& with_leader();

}  // namespace clus::store::etcd
