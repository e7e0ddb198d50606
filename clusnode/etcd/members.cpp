#include "store/etcd/members.hpp"

#include <algorithm>
#include <optional>
#include <thread>

#include "base/cause.hpp"
#include "store/etcd/messages.hpp"
#include "store/rules.hpp"

namespace clus::store::etcd {
namespace {

using net::Clock;
using std::chrono::milliseconds;

constexpr milliseconds kPause{50};   // delay before a request is retried
constexpr milliseconds kFresh{100};  // a write this soon after a response skips the check for a leader

// How long a member may still report a leader that has lost its majority: four election timeouts.
constexpr milliseconds kBelief{2'000};

constexpr std::string_view kMemberList = "/v3/cluster/member/list";

constexpr char kAtQuota[] = "The state of the site has reached the quota of etcd.";

// Maps etcd's rejection of a request to an Error. Returns nullopt if the request can safely be sent again.
std::optional<Error> end_of(const Refusal& refusal, bool repeatable) {
  const auto says = [&](std::string_view text) { return refusal.text.find(text) != std::string::npos; };
  enum Code { InvalidArgument = 3, Missing = 5, ResourceExhausted = 8, OutOfRange = 11, DataLoss = 15 };
  switch (refusal.code) {
    case OutOfRange:
      return Error::InvalidData;  // the revision is compacted or in the future
    case Missing:
      return Error::NotFound;  // the lease does not exist
    case DataLoss:
      return Error::DatabaseCorrupt;
    case ResourceExhausted:
      if (says("space exceeded")) return cause::keep(Error::DiskFull, kAtQuota);
      if (says("too many requests")) return std::nullopt;
      [[fallthrough]];
    case InvalidArgument:
      return cause::tell(Error::InvalidParameter,
                         "etcd rejected a transaction: " + refusal.text +
                             ". Its members have to be started with --max-txn-ops 20000 --max-request-bytes 12582912.");
    default:
      break;
  }
  if (repeatable || says("no leader") || says("proposal dropped")) return std::nullopt;
  return cause::tell(Error::OutcomeUnknown, "etcd did not report the outcome of the change: " + refusal.text);
}

}  // namespace

const Range& smallest_read() {
  static const Range kQuery{.key = Bytes(1, '\0'), .count_only = true};
  return kQuery;
}

const net::Headers& with_leader() {
  static const net::Headers kHeaders = {{"Grpc-Metadata-hasleader", "true"}};
  return kHeaders;
}

Result<Members::Reply> Members::ask_for(const Request& request, bool repeatable, net::Deadline last) {
  if (const auto given_up = heard_.load() + kPatience; timing_.is_polled && Clock::now() < given_up)
    last = std::min(last, given_up);
  for (const auto longest = Clock::now() + timing_.longest;; std::this_thread::sleep_for(kPause)) {
    auto line = take();
    const bool reused = line->http.connected();
    const Revision before = seen_;
    Status done = send(*line, request, repeatable, last);
    if (done) {
      auto answer = await_answer(*line, last);
      if (answer && answer->status == 200) {
        Reply reply{std::move(answer->body), line->http.format()};
        give_back(std::move(line));
        return reply;
      }
      if (!answer && !repeatable) return Error::OutcomeUnknown;
      if (answer) {
        if (const auto error = end_of(refusal(answer->body), repeatable))
          return *error == Error::DiskFull && !repeatable ? end_at_quota(before) : *error;
      }
      done = answer ? Error::Unavailable : answer.error();
    }
    // Switch to the next member, unless only a reused connection broke: that member may just have restarted.
    if (!reused || done.error() != Error::ReadFault) leave(line->http.address());
    if (timing_.is_polled) last = std::max(last, heard_.load() + kPatience);
    if (Clock::now() >= std::min(last, longest)) return cause::keep(Error::Unavailable, kNoMajority);
  }
}

Result<RangeResult> Members::range(const Range& query, Revision at, net::Deadline last) {
  const auto reply = ask_for(RangeRequest{query, at}, true, last);
  if (!reply) return reply.error();
  auto answer = range_answer(query, reply->body, reply->format);
  if (!answer) return Error::ReadFault;
  return answer;
}

Result<Revision> Members::revision(net::Deadline last) {
  const auto answer = range(smallest_read(), 0, last);
  if (!answer) return answer.error();
  return answer->revision;
}

// Returns the error for a write that exceeded etcd's quota, which etcd may have applied anyway: DiskFull if the
// revision is still `before`, from before the write, and otherwise OutcomeUnknown.
Error Members::end_at_quota(Revision before) {
  if (const auto now = revision(); now && *now == before) return cause::keep(Error::DiskFull, kAtQuota);
  return cause::keep(Error::OutcomeUnknown, std::string(kAtQuota) + " The change may have been made anyway.");
}

Clock::time_point Members::last_contact() {
  if (Clock::now() - heard_.load() > timing_.proof) {
    auto line = take();
    net::Deadline last = Clock::now() + kPatience;
    if (follow_leader(*line, last))
      give_back(std::move(line));
    else
      leave(line->http.address());
  }
  return heard_;
}

net::Address Members::current() const {
  const std::lock_guard lock(mutex_);
  return addresses_[current_];
}

std::vector<net::Address> Members::all() const {
  const std::lock_guard lock(mutex_);
  return addresses_;
}

void Members::leave(const net::Address& failed) {
  const std::lock_guard lock(mutex_);
  if (addresses_[current_] == failed) current_ = (current_ + 1) % addresses_.size();
}

void Members::use(std::vector<net::Address> addresses, bool to_first) {
  const std::lock_guard lock(mutex_);
  const auto same = std::find(addresses.begin(), addresses.end(), addresses_[current_]);
  current_ = to_first || same == addresses.end() ? 0 : static_cast<std::size_t>(same - addresses.begin());
  addresses_ = std::move(addresses);
}

std::unique_ptr<Members::Line> Members::take() {
  const std::lock_guard lock(mutex_);
  while (!idle_.empty()) {
    auto line = std::move(idle_.back());
    idle_.pop_back();
    if (line->http.address() == addresses_[current_]) return line;
  }
  return std::make_unique<Line>(addresses_[current_]);
}

void Members::give_back(std::unique_ptr<Line> line) {
  const std::lock_guard lock(mutex_);
  idle_.push_back(std::move(line));
}

// Sends a request; unless it is `repeatable`, first checks that the member has a leader. After an error, the member has
// not received the request.
Status Members::send(Line& line, const Request& request, bool repeatable, net::Deadline& last) {
  if (const Status connected = line.http.connect(std::min(last, Clock::now() + timing_.proof)); !connected)
    return connected;
  if (!repeatable && Clock::now() - line.heard > kFresh) {
    if (const Status following = follow_leader(line, last); !following) return following;
  }
  return line.http.post(request, Clock::now() + kPatience);
}

// Checks that the etcd member has a leader, by a linearizable read or, with Timing::is_polled, by a member list
// request, which even a busy member answers.
Status Members::follow_leader(Line& line, net::Deadline& last) {
  const auto deadline = std::min(last, Clock::now() + timing_.proof);
  if (const Status connected = line.http.connect(deadline); !connected) return connected;
  const Status sent = timing_.is_polled ? line.http.post(kMemberList, with_leader(), "{}", deadline)
                                        : line.http.post(RangeRequest{smallest_read(), 0}, deadline);
  if (!sent) return sent;
  const auto answer = line.http.answer(deadline);
  if (!answer) {
    line.http.close();  // else the late response would be mistaken for that of the next request
    return answer.error();
  }
  if (answer->status != 200) return Error::Unavailable;
  const milliseconds age = timing_.is_polled ? kBelief : milliseconds(0);
  hear(line, *answer, age);
  last = std::max(last, Clock::now() - age + kPatience);
  return {};
}

// Waits for the response while the member keeps the leader that it had when the request was sent. A leader change
// usually loses the request, which the member itself would report only after more than 5 seconds.
Result<net::Answer> Members::await_answer(Line& line, net::Deadline& last) {
  std::optional<Line> other;
  for (const auto longest = Clock::now() + timing_.longest; Clock::now() < longest;) {
    auto answer = line.http.answer(std::min(last, Clock::now() + timing_.silence));
    if (answer) hear(line, *answer);
    if (answer || answer.error() != Error::WaitTimeout) return answer;
    if (!other) other.emplace(line.http.address());
    if (const Status following = follow_leader(*other, last); !following) {
      leave(line.http.address());  // switch to the next member now, because ask_for() may return at once
      return following.error();
    }
    if (line.term.empty()) line.term = other->term;
    if (other->term != line.term) break;
    if (timing_.is_polled && stalls_.has_stalled(line.http.address(), all())) {
      leave(line.http.address());
      break;
    }
  }
  return Error::WaitTimeout;
}

void Members::hear(Line& line, const net::Answer& answer, milliseconds age) {
  if (answer.status != 200) return;
  line.heard = Clock::now();
  for (auto known = heard_.load();
       known < line.heard - age && !heard_.compare_exchange_weak(known, line.heard - age);) {
  }
  line.term = term_of(answer.body, line.http.format());
  if (const Revision revision = header_revision(answer.body, line.http.format()); revision != 0) seen_ = revision;
}

}  // namespace clus::store::etcd
