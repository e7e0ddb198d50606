#include "store/remote/daemons.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "base/sleep.hpp"

namespace clus::store::remote {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kSameCall{200};  // a request this soon after a failure counts as part of the same API call

// After this time without an answer, try another daemon: this one may be cut off from the majority.
constexpr milliseconds kSlow{2'500};
constexpr std::int64_t kRound_us = 50'000;  // pause after all daemons have been tried once
constexpr std::size_t kBytesPerMs = 256;    // a request's timeout grows by 1 ms per this many bytes
constexpr std::size_t kMostIdle = 8;

}  // namespace

Result<std::string> Daemons::ask(const char* target, const std::string& body, Kind kind, Line* kept) {
  using End = Attempt::End;
  Outage outage = recent_outage();
  const auto deadline = outage.since + milliseconds(kPatience_ms);
  if (Clock::now() >= deadline) return cause::keep(outage.attempt.error, outage.attempt.text);
  outage.attempt = {};
  for (std::size_t tries = 1;; ++tries) {
    auto line = take();
    if (!line) return line.error();
    Attempt made = attempt(*line, target, body, deadline, outage.last == Clock::time_point{} && addresses_.size() > 1);
    if (made.end == End::Answered) {
      if (kept != nullptr && made.error == Error::None)
        *kept = *std::move(line);
      else
        give_back(*std::move(line));
      (void)note({});
      if (made.error == Error::None) return std::move(made.text);
      return made.text.empty() ? made.error : cause::keep(made.error, made.text);
    }
    leave(*line);
    if (made.end == End::Lost && kind == Kind::Change) {
      // Record the outage as recent, however long the write took, so that the caller has time left to check whether the
      // write was applied.
      (void)note({std::max(outage.since, Clock::now() - kSlow - kSameCall), Clock::now(), std::move(made)});
      return cause::restate(Error::OutcomeUnknown);
    }
    // Keep an earlier refusal, because it explains more than a later timeout.
    if (outage.attempt.end != End::Refused) outage.attempt = std::move(made);
    const bool all_were_asked = tries % addresses_.size() == 0;
    const bool is_final = all_were_asked && outage.attempt.end == End::Refused;
    if (all_were_asked && !is_final) sleep_us(kRound_us);
    outage.last = Clock::now();
    if (is_final || outage.last >= deadline) return note(std::move(outage));
  }
}

Daemons::Attempt Daemons::attempt(const Line& line, const char* target, const std::string& body,
                                  Clock::time_point deadline, bool may_leave) const {
  using End = Attempt::End;
  const auto extra_ms = static_cast<std::int64_t>(body.size() / kBytesPerMs);
  const auto first_word_ms = [&] {
    return std::clamp<std::int64_t>(std::chrono::ceil<milliseconds>(deadline - Clock::now()).count(), 1, kSilence_ms) +
           extra_ms;
  };
  const auto too_slow = Clock::now() + kSlow + milliseconds(extra_ms);
  Error error = line.channel->send(target, body.data(), body.size(), first_word_ms());
  if (error != Error::None) return failure(line, End::NotSent, error);
  error = line.channel->receive(first_word_ms());
  while (error == Error::IoPending && !(may_leave && Clock::now() >= too_slow))
    error = line.channel->receive(kSilence_ms);
  if (error != Error::None) return failure(line, End::Lost, error);

  Attempt made{End::Answered};
  Decoder answer(text_of(*line.channel), 0);
  if (!answer.read(made.error)) return {End::Lost};
  if (made.error == Error::None)
    made.text = answer.rest();
  else
    answer.read(made.text);
  if (made.error == Error::Unavailable) made.end = End::Refused;
  if (made.error == Error::OutcomeUnknown) return {End::Lost, Error::Unavailable, std::move(made.text)};
  return made;
}

Daemons::Attempt Daemons::failure(const Line& line, Attempt::End end, Error error) const {
  const std::string why(text_of(*line.channel));
  switch (error) {
    case Error::AccessDenied:
    case Error::MutualAuthFailed:
    case Error::BadConfiguration:
    case Error::PathTooLong:
    case Error::IncompatibleVersions:
    case Error::Unavailable:
      return {Attempt::End::Refused, error, why};
    default:
      return {end, Error::Unavailable,
              "The clusnode daemon at " + net::text_of(addresses_[line.daemon]) + " does not answer" +
                  (addresses_.size() > 1 ? ", and no other one with a majority does." : ".") +
                  (why.empty() ? "" : " " + why)};
  }
}

Result<Daemons::Line> Daemons::take() {
  std::unique_lock lock(mutex_);
  if (!idle_.empty()) {
    Line line = std::move(idle_.back());
    idle_.pop_back();
    return line;
  }
  const std::size_t daemon = current_;
  lock.unlock();
  auto channel = net::open_channel(addresses_[daemon], certificate_);
  if (!channel) return channel.error();
  return Line{*std::move(channel), daemon};
}

void Daemons::give_back(Line line) {
  const std::lock_guard lock(mutex_);
  if (is_current(line) && idle_.size() < kMostIdle) idle_.push_back(std::move(line));
}

void Daemons::leave(const Line& failed) {
  const std::lock_guard lock(mutex_);
  if (!is_current(failed)) return;
  current_ = (failed.daemon + 1) % addresses_.size();
  idle_.clear();
}

void Daemons::see(Revision revision) noexcept {
  for (Revision known = seen_; known < revision && !seen_.compare_exchange_weak(known, revision);) {
  }
}

Daemons::Outage Daemons::recent_outage() {
  const std::lock_guard lock(mutex_);
  const auto now = Clock::now();
  return now - outage_.last < kSameCall ? outage_ : Outage{.since = now};
}

Error Daemons::note(Outage outage) {
  const std::lock_guard lock(mutex_);
  outage_ = std::move(outage);
  const Attempt& last = outage_.attempt;
  return last.text.empty() ? last.error : cause::keep(last.error, last.text);
}

}  // namespace clus::store::remote
