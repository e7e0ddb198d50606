#pragma once
// The server side of one client connection, from handshake to close. All methods run on the I/O thread.
//
//   handshake --> arriving --> answering --+--> leaving --> closed
//                    ^                     |
//                    +---------------------+
//
// The session keeps reading while a request is handled, to detect a disconnect, unless too much input is already
// buffered.
#include "net/transport.hpp"

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "http/connection.hpp"

namespace clus::net {

// The state that all sessions of one server share.
struct Surroundings {
  const HttpServer::Handler handler;
  const Limits limits;
  boost::asio::thread_pool handlers;
  std::function<bool(Session&)> admit;  // registers a client after its handshake; false if the server is full
  std::function<void(Session&)> leave;  // called when a session has closed
};

class Session : public std::enable_shared_from_this<Session> {
 public:
  Session(Surroundings& around, std::unique_ptr<Transport> transport, boost::asio::any_io_executor thread, Peer peer);

  void start();
  void close();
  // Returns the handle to this connection for request handlers. Any thread may call this after the handshake.
  std::shared_ptr<Caller> caller() const { return connection_; }
  bool sends_lines() const { return state_ == State::Answering && in_lines_; }

  // Sends the complete response to the current request.
  void answer(unsigned status, std::string_view body, const char* type = kJson);
  void go_on();    // sends the queued lines of a streamed response
  void cut_off();  // disconnects a client that does not read its response
  void end();

 private:
  enum class State { Handshake, Arriving, Answering, Leaving, Closed };

  void drain();
  void welcome();
  void read();
  void parse();
  void hand_over();
  void refuse(unsigned status, std::string_view why);
  void head(unsigned status, std::string_view framing, const char* type = kJson);
  void flush();
  void write();
  void written();
  void within(std::chrono::milliseconds time, void (Session::*action)());
  void too_late();
  void plan_beat();
  void beat();

  Surroundings& around_;
  const std::unique_ptr<Transport> transport_;
  const boost::asio::any_io_executor thread_;
  Peer peer_;
  std::shared_ptr<Connection> connection_;
  State state_ = State::Handshake;

  bool reading_ = false;
  std::vector<char> input_;  // buffer of the pending read
  std::string arrived_;      // received bytes that are not parsed yet
  std::optional<boost::beast::http::request_parser<boost::beast::http::string_body>> parser_;
  bool is_expect_checked_ = false;  // whether "Expect: 100-continue" was checked for this request

  // writing_: a write is pending. The others describe the current response: it is streamed, it is completely queued,
  // and the connection closes after it.
  bool writing_ = false, in_lines_ = false, complete_ = false, last_ = false;
  std::string output_, waiting_;  // bytes being written, and bytes queued for the next write
  std::size_t sent_ = 0;          // bytes of output_ already written

  boost::asio::steady_timer timer_;
  std::uint64_t timer_generation_ = 0;  // counts the times the timer was set, so that a stale expiry is ignored
};

}  // namespace clus::net
