#include "setup/embedded_link.hpp"

#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "setup/asio.hpp"

namespace clus::setup {
namespace {

using membership::Event;

class EmbeddedLink final : public WaitingLink {
 public:
  void ask(const Question& question) override {
    deliver(membership::NodeAnswered{question.index, question.ask, Error::None}, question.delay_ms);
  }

  void arm(const Event& event, Millis delay_ms) override { deliver(event, delay_ms); }

  void pause(Millis duration_ms) override {
    const auto began = Clock::now();
    wait_until(began + std::chrono::milliseconds(duration_ms));
    paused_ += Clock::now() - began;
  }

  bool answers_at_once(const std::vector<std::string>&) const override { return true; }

  Event next() override {
    if (arrived_.empty()) {
      wait_until(later_.begin()->first + paused_);   // a call that is not over has a timer
      return std::move(later_.extract(later_.begin()).mapped());
    }
    Event event = std::move(arrived_.front());
    arrived_.pop_front();
    return event;
  }

 private:
  using Clock = boost::asio::steady_timer::clock_type;

  void deliver(const Event& event, Millis delay_ms) {
    if (delay_ms <= 0) arrived_.push_back(event);
    else later_.emplace(Clock::now() - paused_ + std::chrono::milliseconds(delay_ms), event);
  }

  // Only now, when there is something to wait for: most calls end before, and then no timer has cost anything.
  void wait_until(Clock::time_point due) {
    if (due <= Clock::now()) return;
    if (!io_) io_.emplace(1);
    boost::asio::steady_timer timer(*io_, due);
    timer.async_wait([](const boost::system::error_code&) {});
    io_->restart();
    io_->run();
  }

  std::optional<boost::asio::io_context> io_;
  Clock::duration paused_{};
  std::multimap<Clock::time_point, Event> later_;   // by their due time, without the pauses
  std::deque<Event> arrived_;
};

}  // namespace

std::unique_ptr<WaitingLink> make_embedded_link() { return std::make_unique<EmbeddedLink>(); }

}  // namespace clus::setup
