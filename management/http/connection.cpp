#include "http/connection.hpp"

#include <boost/asio/post.hpp>
#include <charconv>

#include "base/log.hpp"
#include "http/session.hpp"

namespace clus::net {

void Connection::disconnect() {
  post_unless_gone([](Session& session) { session.close(); });
}

bool Connection::gone() const {
  const std::lock_guard lock(mutex_);
  return gone_;
}

void Connection::when_gone(std::function<void()> action) {
  {
    const std::lock_guard lock(mutex_);
    if (!gone_) {
      when_gone_actions_.push_back(std::move(action));
      return;
    }
  }
  action();
}

void Connection::post(std::function<void(Session&)> message) {
  boost::asio::post(thread_, [session = session_, message = std::move(message)] {
    if (const auto there = session.lock()) message(*there);
  });
}

bool Connection::post_unless_gone(std::function<void(Session&)> message) {
  const std::lock_guard lock(mutex_);
  if (!gone_) post(std::move(message));
  return !gone_;
}

bool Connection::add_line(std::string_view text) {
  const std::lock_guard lock(mutex_);
  if (gone_ || lines_.size() > most_unread_) return false;
  if (lines_.empty()) post([](Session& session) { session.go_on(); });
  char size[16];
  lines_.append(size, std::to_chars(size, std::end(size), text.size() + 1, 16).ptr);
  lines_.append("\r\n").append(text).append("\n\r\n");
  if (lines_.size() <= most_unread_) return true;
  post([](Session& session) { session.cut_off(); });
  return false;
}

std::string Connection::take_lines() {
  const std::lock_guard lock(mutex_);
  return std::exchange(lines_, {});
}

void Connection::leave() {
  const std::lock_guard lock(mutex_);
  gone_ = true;
  for (auto& action : when_gone_actions_) {
    boost::asio::post(handlers_, [action = std::move(action)] {
      try {
        action();
      } catch (const std::exception& e) {
        log::error(std::string("Cleanup after a closed connection failed: ") + e.what());
      }
    });
  }
  when_gone_actions_.clear();
}

}  // namespace clus::net
