#pragma once
// What handlers hold of a session. It outlives the session, which belongs to the thread that moves the bytes.
#include "net/transport.hpp"

#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "net/server/http_server.hpp"

namespace clus::net {

class Session;

class Connection final : public Caller {
 public:
  Connection(std::weak_ptr<Session> session, boost::asio::any_io_executor thread, boost::asio::thread_pool& handlers,
             std::size_t most_unread, Peer peer)
      : session_(std::move(session)),
        thread_(std::move(thread)),
        handlers_(handlers),
        most_unread_(most_unread),
        peer_(std::move(peer)) {}

  const Peer& peer() const noexcept override { return peer_; }
  void disconnect() override;
  bool gone() const override;
  void when_gone(std::function<void()> action) override;

  // Runs `message` on the session's thread. Returns false when the session has ended.
  bool tell(std::function<void(Session&)> message);

  // Adds a line to those that the session takes when its client has read the ones before. Returns false when the
  // session has ended, or ends now because there are too many.
  bool add_line(std::string_view text);
  std::string take_lines();

  // The session ends.
  void leave();

 private:
  void post(std::function<void(Session&)> message);

  mutable std::mutex mutex_;
  bool gone_ = false;  // then neither the thread nor the handlers may be there any more
  const std::weak_ptr<Session> session_;
  const boost::asio::any_io_executor thread_;
  boost::asio::thread_pool& handlers_;
  const std::size_t most_unread_;
  std::string lines_;  // as chunks of HTTP
  std::vector<std::function<void()>> farewells_;
  const Peer peer_;
};

}  // namespace clus::net
