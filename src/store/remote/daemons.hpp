#pragma once
// Sends requests to the daemons of a site. One daemon is used until it fails, and then the next. Thread-safe.
//
// - A busy daemon sends heartbeats. One that is silent for kSilence_ms is abandoned.
// - A read is retried, on any daemon. A write whose answer is lost is never resent, and fails with OutcomeUnknown.
// - While no daemon is reachable, a request waits up to kPatience_ms and fails with Unavailable. Requests in immediate
//   succession share that time, because they belong to one API call.
#include <atomic>
#include <chrono>
#include <string>
#include <vector>

#include "base/sync.hpp"
#include "net/module/loader.hpp"
#include "store/remote/wire.hpp"

namespace clus::store::remote {

inline constexpr std::int64_t kSilence_ms = 1'500;

class Daemons {
 public:
  struct Line {
    net::OwnedChannel channel;
    std::size_t daemon = 0;
  };
  enum class Kind { Repeatable, Change };

  Daemons(std::vector<net::Address> addresses, std::string certificate_file)
      : addresses_(std::move(addresses)), certificate_(std::move(certificate_file)) {}

  // Sends a request, and returns the daemon's answer. On success, a non-null `kept` receives the connection for the
  // caller's exclusive use.
  template <class Request>
  Result<typename Request::Answer> ask(const Request& request, Kind kind = Kind::Repeatable, Line* kept = nullptr) {
    const auto body = ask(Request::kTarget, to_wire(request), kind, kept);
    if (!body) return body.error();
    auto answer = from_wire<typename Request::Answer>(*body);
    if (!answer && kind == Kind::Change) return Error::OutcomeUnknown;
    return answer;
  }

  // Returns a connection to the current daemon. Pass it to give_back() for reuse if it has no request outstanding.
  Result<Line> take();
  void give_back(Line line);
  bool is_current(const Line& line) const noexcept { return line.daemon == current_; }

  bool has_just_failed() { return recent_outage().last != Clock::time_point{}; }

  // Returns the newest revision that any answer has reported.
  Revision seen() const noexcept { return seen_; }
  void see(Revision revision) noexcept;

 private:
  using Clock = std::chrono::steady_clock;

  struct Attempt {
    enum class End { Answered, Refused, NotSent, Lost };
    End end = End::NotSent;
    Error error = Error::Unavailable;
    std::string text{};  // the answer's body, or the explanation of `error`
  };
  struct Outage {
    Clock::time_point since{}, last{};
    Attempt attempt{};
  };

  Result<std::string> ask(const char* target, const std::string& body, Kind kind, Line* kept);
  Attempt attempt(const Line& line, const char* target, const std::string& body, Clock::time_point deadline,
                  bool may_leave) const;
  Attempt failure(const Line& line, Attempt::End end, Error error) const;
  void leave(const Line& failed);
  Outage recent_outage();
  Error note(Outage outage);

  const std::vector<net::Address> addresses_;
  const std::string certificate_;
  std::atomic<Revision> seen_{0};
  std::atomic<std::size_t> current_{0};  // index of the daemon in use; written under mutex_
  Mutex mutex_;
  std::vector<Line> idle_;  // idle connections to the current daemon
  Outage outage_;
};

}  // namespace clus::store::remote
