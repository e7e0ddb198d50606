#pragma once
// Requests to the daemons of a site, of which one is asked until it fails. Threads: any.
//
//   - A daemon at work sends heartbeats. One that is silent for kSilence_ms is given up.
//   - A request that only reads is asked again, here or elsewhere. A change never is, once it was sent: OutcomeUnknown.
//   - While no daemon can be reached, a request waits up to kPatience_ms and ends with Unavailable. Requests that follow each
//     other at once share that time, because they belong to one call of the program.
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

  // `kept`: gets the connection over which the request has succeeded, which nobody else uses then.
  template <class Request>
  Result<typename Request::Answer> ask(const Request& request, Kind kind = Kind::Repeatable, Line* kept = nullptr) {
    const auto body = ask(Request::kTarget, to_wire(request), kind, kept);
    if (!body) return body.error();
    auto answer = from_wire<typename Request::Answer>(*body);
    if (!answer && kind == Kind::Change) return Error::OutcomeUnknown;
    return answer;
  }

  // Returns a connection to the daemon that is asked now. One without a request under way may be given back.
  Result<Line> take();
  void give_back(Line line);
  bool is_current(const Line& line) const noexcept { return line.daemon == current_; }

  bool has_just_failed() { return recent_trouble().last != Clock::time_point{}; }

  // The newest revision that an answer has told of.
  Revision seen() const noexcept { return seen_; }
  void see(Revision revision) noexcept;

 private:
  using Clock = std::chrono::steady_clock;

  struct Attempt {
    enum class End { Answered, Refused, NotSent, Lost };
    End end = End::NotSent;
    Error error = Error::Unavailable;
    std::string text{};  // the answer, or the cause of the error
  };
  struct Trouble {
    Clock::time_point since{}, last{};
    Attempt attempt{};
  };

  Result<std::string> ask(const char* target, const std::string& body, Kind kind, Line* kept);
  Attempt attempt(const Line& line, const char* target, const std::string& body, Clock::time_point deadline,
                  bool may_leave) const;
  Attempt failure(const Line& line, Attempt::End end, Error error) const;
  void leave(const Line& failed);
  Trouble recent_trouble();
  Error note(Trouble trouble);

  const std::vector<net::Address> addresses_;
  const std::string certificate_;
  std::atomic<Revision> seen_{0};
  std::atomic<std::size_t> current_{0};  // changes under the mutex
  Mutex mutex_;
  std::vector<Line> idle_;  // to the current one
  Trouble trouble_;
};

}  // namespace clus::store::remote
