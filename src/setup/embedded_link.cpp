#include "setup/embedded_link.hpp"

#include <algorithm>
#include <deque>
#include <list>
#include <optional>
#include <stdexcept>
#include <utility>
#include <vector>

#include "base/sleep.hpp"
#include "setup/asio.hpp"

namespace clus::setup {
namespace {

using membership::Event;

class EmbeddedLink final : public WaitingLink {
 public:
  void ask(const Question& question) override {
    arm(membership::NodeAnswered{question.index, question.ask, Error::None}, question.delay_ms);
  }

  void arm(const Event& event, Millis delay_ms) override {
    // Even a grace of 0 ms waits for the nodes that answer at once.
    if (delay_ms <= 0 && !std::holds_alternative<membership::GracePassed>(event)) return arrived_.push_back(event);
    // Asio keeps no order among timers that expire together, so no two are armed at the same time.
    last_armed_ = std::max(Clock::now(), last_armed_ + Clock::duration(1));
    unstarted_.emplace_back(last_armed_ + std::chrono::milliseconds(delay_ms), event);
  }

  void pause(Millis duration_ms) override {
    const auto began = Clock::now();
    if (duration_ms > 0) sleep_us(1'000 * duration_ms);
    const auto paused = Clock::now() - began;
    last_armed_ += paused;
    for (auto& [expiry, event] : unstarted_) expiry += paused;
    // A new expiry cancels the wait. A timer without a wait has expired before the pause, and its event is on its way.
    for (auto each = timers_.begin(); each != timers_.end(); ++each)
      if (each->timer.expires_at(each->timer.expiry() + paused) != 0) await(each);
  }

  bool answers_at_once(const std::vector<std::string>&) const override { return true; }

  Event next() override {
    if (arrived_.empty()) wait_for_timer();
    Event event = std::move(arrived_.front());
    arrived_.pop_front();
    return event;
  }

 private:
  using Clock = boost::asio::steady_timer::clock_type;

  struct Timer {
    boost::asio::steady_timer timer;
    Event event;
  };

  // Timers start only here. Most calls end before they wait, and on Windows the first timer creates a thread.
  void wait_for_timer() {
    if (!io_) io_.emplace(1);
    for (auto& [expiry, event] : std::exchange(unstarted_, {}))
      await(timers_.insert(timers_.end(), Timer{boost::asio::steady_timer(*io_, expiry), std::move(event)}));
    io_->restart();
    while (arrived_.empty())
      if (io_->run_one() == 0) throw std::logic_error("a setup call waits without a timer");
  }

  void await(std::list<Timer>::iterator each) {
    each->timer.async_wait([this, each](const boost::system::error_code& cancelled) {
      if (cancelled) return;
      arrived_.push_back(std::move(each->event));
      timers_.erase(each);
    });
  }

  std::deque<Event> arrived_;
  std::vector<std::pair<Clock::time_point, Event>> unstarted_;
  Clock::time_point last_armed_{};             // moves with the timers in a pause
  std::optional<boost::asio::io_context> io_;   // outlives its timers
  std::list<Timer> timers_;
};

}  // namespace

std::unique_ptr<WaitingLink> make_embedded_link() { return std::make_unique<EmbeddedLink>(); }

}  // namespace clus::setup
