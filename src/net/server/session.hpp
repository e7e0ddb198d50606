#pragma once
// One connection of a client, from its handshake to its end. Everything here runs on the thread of its socket.
//
//   handshake --> arriving --> answering --+--> leaving --> closed
//                    ^                     |
//                    +---------------------+
//
// There is always a read under way, which tells when the client has gone.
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

#include "net/server/connection.hpp"

namespace clus::net {

// What the sessions of one server share.
struct Surroundings {
  const HttpServer::Handler handler;
  const Limits limits;
  boost::asio::thread_pool handlers;
  std::function<bool(Session&)> admit;  // after the handshake. False: there are too many
  std::function<void(Session&)> leave;  // it has ended
};

class Session : public std::enable_shared_from_this<Session> {
 public:
  Session(Surroundings& around, std::unique_ptr<Transport> transport, boost::asio::any_io_executor thread, Peer peer);

  void start();
  void close();
  std::shared_ptr<Caller> caller() const { return connection_; }  // from any thread, once it is admitted
  bool sends_lines() const { return state_ == State::Answering && in_lines_; }

  // The answer to the request that has come last.
  void answer(unsigned status, std::string_view body, const char* type = kJson);
  void go_on();    // there are lines
  void cut_off();  // they are not read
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
  std::vector<char> input_;  // of the read under way
  std::string arrived_;      // and not looked at
  std::optional<boost::beast::http::request_parser<boost::beast::http::string_body>> parser_;
  bool invited_ = false;  // to send the body of its request

  bool writing_ = false, in_lines_ = false, complete_ = false, last_ = false;  // the answer; the last one, too
  std::string output_, waiting_;  // of the write under way, and for the next
  std::size_t sent_ = 0;          // of output_

  boost::asio::steady_timer timer_;
  std::uint64_t timed_ = 0;  // a timer that was set again is not the one that went off
};

}  // namespace clus::net
