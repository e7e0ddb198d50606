#pragma once
// Sends requests to an etcd cluster, using one member until it fails. A request ends with a response, a rejection,
// Unavailable or, for a write, OutcomeUnknown.
//
// - A request waits up to kPatience for a leader, and then fails with Unavailable.
// - An idempotent request is retried on any member.
// - Any other write is sent only to a member that has just shown that it has a leader, so it is rarely lost. It is
//   never resent if it may have been applied.
// - etcd can apply the write that exceeds its quota and still report an error. So a write that is not idempotent fails
//   with DiskFull only if the revision is unchanged, and otherwise with OutcomeUnknown.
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
  std::chrono::milliseconds silence{1'000};   // how long to await a response before checking for a leader
  std::chrono::milliseconds proof{2'000};     // timeout for checking that a member has a leader
  std::chrono::milliseconds longest{30'000};  // total timeout of a request, even if the member has a leader

  // Whether last_contact() is called regularly, as in a daemon. If so, the leader timeout (kPatience) counts from the
  // last contact with etcd, instead of per request. And a member that reports a leader but answers no reads, as during
  // a large write, is abandoned only if another member does answer.
  bool is_polled = false;
};

class Members {
 public:
  explicit Members(std::vector<net::Address> addresses, const Timing& timing = {})
      : timing_(timing), addresses_(std::move(addresses)) {}

  // Sends a request to etcd's JSON gateway, and returns the response body. `repeatable` allows retries, so it requires
  // an idempotent request. `last` is the deadline for reaching a member that has a leader.
  Result<std::string> ask(std::string_view path, const std::string& body, bool repeatable,
                          net::Deadline last = net::Clock::now() + kPatience) {
    auto reply = ask_for(GatewayRequest{path, body}, repeatable, last);
    return reply ? Result<std::string>(std::move(reply->body)) : reply.error();
  }
  struct Reply {
    std::string body;
    Format format;
  };
  Result<Reply> ask_for(const Request& request, bool repeatable, net::Deadline last = net::Clock::now() + kPatience);

  // Performs a linearizable read at revision `at`, or at the newest revision if `at` is 0.
  Result<RangeResult> range(const Range& query, Revision at = 0, net::Deadline last = net::Clock::now() + kPatience);
  Result<Revision> revision(net::Deadline last = net::Clock::now() + kPatience);

  // Returns the latest time at which etcd certainly had a majority. Asks a member first if that time is not recent.
  net::Clock::time_point last_contact();

  // Returns the member that requests currently go to.
  net::Address current() const;
  // Switches to the next member, if `failed` is the current member.
  void leave(const net::Address& failed);
  std::vector<net::Address> all() const;

  // Replaces the member list, which must not be empty. The current member stays current if it is still listed, unless
  // `to_first` is set.
  void use(std::vector<net::Address> addresses, bool to_first);

 private:
  struct Line {
    explicit Line(const net::Address& address) : http(address) {}

    Connection http;
    net::Clock::time_point heard{};  // when the member last showed that it has a leader
    std::string term;                // the Raft term of the member's last response
  };

  void hear(Line& line, const net::Answer& answer, std::chrono::milliseconds age = {});
  Error end_at_quota(Revision before);
  std::unique_ptr<Line> take();
  void give_back(std::unique_ptr<Line> line);

  // Sends a request on `line`. Like the next two methods, extends the deadline `last` if the member proves to have a
  // leader.
  Status send(Line& line, const Request& request, bool repeatable, net::Deadline& last);
  Result<net::Answer> await_answer(Line& line, net::Deadline& last);
  Status follow_leader(Line& line, net::Deadline& last);

  const Timing timing_;
  StallDetector stalls_{timing_.proof};
  std::atomic<net::Deadline> heard_{net::Clock::now()};  // when any member last had a leader
  std::atomic<Revision> seen_{0};                        // the revision of a recent response
  mutable std::mutex mutex_;                             // guards the following fields
  std::vector<net::Address> addresses_;
  std::size_t current_ = 0;
  std::vector<std::unique_ptr<Line>> idle_;
};

const Range& smallest_read();

// Returns the headers that make a member without a leader reject a request immediately instead of waiting.
const net::Headers& with_leader();

}  // namespace clus::store::etcd
