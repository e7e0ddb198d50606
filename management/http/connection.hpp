#pragma once
// A thread-safe handle to a client's connection, for request handlers. It forwards their calls to the Session, which
// does the I/O on the server's I/O thread, and it can outlive that Session.
#include "net/transport.hpp"

#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "http/http_server.hpp"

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

  // Runs `message` on the session's I/O thread. Returns false if the session has ended.
  bool post_unless_gone(std::function<void(Session&)> message);

  // Queues a line of a streamed response. Returns false if the session has ended, or is being closed because the client
  // has left too much unread.
  bool add_line(std::string_view text);
  std::string take_lines();

  // Marks the client as gone, and posts the when_gone() actions. The session calls this when it closes.
  void leave();

 private:
  void post(std::function<void(Session&)> message);

  mutable std::mutex mutex_;
  bool gone_ = false;  // the connection has closed; thread_ and handlers_ may then be dangling
  const std::weak_ptr<Session> session_;
  const boost::asio::any_io_executor thread_;
  boost::asio::thread_pool& handlers_;
  const std::size_t most_unread_;
  std::string lines_;  // queued response lines, encoded as HTTP chunks
  std::vector<std::function<void()>> when_gone_actions_;
  const Peer peer_;
};

}  // namespace clus::net
