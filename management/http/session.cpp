#include "http/session.hpp"

#include <boost/asio/post.hpp>
#include <boost/beast/http/rfc7230.hpp>

#include "base/log.hpp"

namespace clus::net {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using std::chrono::milliseconds;

namespace {

constexpr std::size_t kChunkSize = 16u << 10;
constexpr std::size_t kReadAheadLimit = 64u << 10;  // reading pauses when this many bytes are unparsed
constexpr std::size_t kWriteSize = 256u << 10;      // maximum size of one write; each write has its own timeout
constexpr milliseconds kCloseTimeout{5'000};        // time for a client to read the last response before the close

}  // namespace

Session::Session(Surroundings& around, std::unique_ptr<Transport> transport, asio::any_io_executor thread, Peer peer)
    : around_(around),
      transport_(std::move(transport)),
      thread_(std::move(thread)),
      peer_(std::move(peer)),
      input_(kChunkSize),
      timer_(thread_) {}

void Session::start() {
  within(around_.limits.handshake, &Session::close);
  transport_->shake_hands([self = shared_from_this()](error_code error, std::size_t) {
    if (self->state_ == State::Closed) return;
    if (!error) return self->welcome();
    if (error != asio::error::connection_reset)  // do not log resets: other daemons' probes end with one
      log::info("A connection from " + self->peer_.origin + " was refused: " + error.message());
    self->transport_->finish_writing();
    self->drain();
  });
}

// After a failed TLS handshake, discards input until the client closes or the handshake times out. Closing at once
// could keep the client from reading the alert that explains the failure.
void Session::drain() {
  transport_->Transport::read_some(asio::buffer(input_), [self = shared_from_this()](error_code error, std::size_t) {
    if (error) return self->close();
    self->drain();
  });
}

void Session::welcome() {
  peer_.certificate = transport_->peer_certificate();
  connection_ =
      std::make_shared<Connection>(weak_from_this(), thread_, around_.handlers, around_.limits.unread_bytes, peer_);
  state_ = State::Arriving;
  within({}, nullptr);
  if (!around_.admit(*this)) return refuse(503, "There are too many connections.");
  read();
}

void Session::close() {
  if (state_ == State::Closed) return;
  state_ = State::Closed;
  transport_->close();
  timer_.cancel();
  if (connection_) connection_->leave();
  around_.leave(*this);
}

void Session::read() {
  if (reading_ || state_ == State::Closed || arrived_.size() >= kReadAheadLimit) return;
  reading_ = true;
  transport_->read_some(asio::buffer(input_), [self = shared_from_this()](error_code error, std::size_t size) {
    self->reading_ = false;
    if (error) return self->close();
    if (self->state_ != State::Leaving) self->arrived_.append(self->input_.data(), size);
    self->parse();
    self->read();
  });
}

void Session::parse() {
  while (state_ == State::Arriving && !arrived_.empty()) {
    if (!parser_) {
      parser_.emplace();
      parser_->body_limit(around_.limits.request_bytes);
      parser_->eager(true);
      is_expect_checked_ = false;
      within(around_.limits.arrival, &Session::too_late);
    }
    error_code error;
    const std::size_t taken = parser_->put(asio::buffer(arrived_), error);
    arrived_.erase(0, taken);
    if (error == http::error::body_limit)
      return refuse(413, "The request is longer than " + std::to_string(around_.limits.request_bytes) + " bytes.");
    if (error && error != http::error::need_more) return refuse(400, "This is not an HTTP/1.1 request.");
    if (parser_->is_done()) return hand_over();
    if (parser_->is_header_done() && !is_expect_checked_) {
      is_expect_checked_ = true;
      if (boost::beast::iequals(parser_->get()[http::field::expect], "100-continue")) {
        waiting_ += "HTTP/1.1 100 Continue\r\n\r\n";
        flush();
      }
    }
    if (error || taken == 0) return;
  }
}

void Session::hand_over() {
  auto message = parser_->release();
  last_ = !message.keep_alive();
  parser_.reset();
  if (message.version() != 11) return refuse(505, "This server supports only HTTP/1.1.");
  if (message.method() != http::verb::get && message.method() != http::verb::post)
    return refuse(405, "This server supports only GET and POST.");
  state_ = State::Answering;
  in_lines_ = complete_ = false;
  plan_beat();
  Request request{.method = std::string(message.method_string()),
                  .target = std::string(message.target()),
                  .body = std::move(message.body()),
                  .caller = connection_,
                  .host = std::string(message[http::field::host]),
                  .origin = std::string(message[http::field::origin]),
                  .authorization = std::string(message[http::field::authorization])};
  asio::post(around_.handlers,
             [&handler = around_.handler, request = std::move(request), reply = Reply(connection_)]() mutable {
               if (request.caller->gone()) return;
               const std::string target = request.target;
               try {
                 handler(std::move(request), std::move(reply));
               } catch (const std::exception& e) {
                 log::error("The request " + target + " fails: " + e.what());
               }
             });
}

void Session::too_late() { refuse(408, "Timed out reading the request."); }

// Sends an error response and then closes the connection. Further input is read and discarded, so that no TCP reset
// keeps the client from reading the response.
void Session::refuse(unsigned status, std::string_view why) {
  log::info("A request from " + peer_.origin + " was refused: " + std::string(why));
  state_ = State::Answering;
  last_ = true;
  in_lines_ = complete_ = false;
  answer(status, "{\"error\":\"" + std::string(why) + "\"}");
  read();
}

void Session::head(unsigned status, std::string_view framing, const char* type) {
  waiting_.append("HTTP/1.1 ").append(std::to_string(status)).append(" ");
  waiting_.append(std::string(http::obsolete_reason(http::int_to_status(status))));
  waiting_.append("\r\nContent-Type: ").append(type).append("\r\n").append(around_.limits.headers).append(framing);
  waiting_.append(last_ ? "\r\nConnection: close\r\n\r\n" : "\r\n\r\n");
}

void Session::answer(unsigned status, std::string_view body, const char* type) {
  if (state_ != State::Answering || complete_) return;
  head(status, "Content-Length: " + std::to_string(body.size()), type);
  waiting_ += body;
  complete_ = true;
  flush();
}

void Session::go_on() {
  if (state_ != State::Answering || complete_) return;
  if (!in_lines_) head(200, "Transfer-Encoding: chunked");
  in_lines_ = true;
  flush();
}

void Session::cut_off() {
  log::warning("The client " + peer_.origin + " is not reading its responses, so its connection is closed.");
  close();
}

void Session::end() {
  if (state_ != State::Answering || complete_) return;
  waiting_ += connection_->take_lines() + "0\r\n\r\n";
  complete_ = true;
  flush();
}

void Session::plan_beat() {
  within(around_.limits.heartbeat, in_lines_ || around_.limits.tells_progress ? &Session::beat : nullptr);
}

void Session::beat() {
  if (complete_) return;
  waiting_ += in_lines_ ? "1\r\n\n\r\n" : "HTTP/1.1 102 Processing\r\n\r\n";
  flush();
}

void Session::flush() {
  if (writing_ || state_ == State::Closed) return;
  if (in_lines_ && !complete_) waiting_ += connection_->take_lines();
  if (waiting_.empty()) return written();
  writing_ = true;
  output_ = std::exchange(waiting_, {});
  sent_ = 0;
  write();
}

void Session::write() {
  if (state_ == State::Answering) within(around_.limits.arrival, &Session::close);
  const auto rest = asio::buffer(output_) + sent_;
  transport_->write_some(asio::buffer(rest, kWriteSize),
                         [self = shared_from_this()](error_code error, std::size_t size) {
                           if (self->state_ == State::Closed) return;
                           if (error) return self->close();
                           self->sent_ += size;
                           if (self->sent_ < self->output_.size()) return self->write();
                           self->writing_ = false;
                           self->output_ = {};
                           self->flush();
                         });
}

// Called when all queued output is written. Schedules a heartbeat if the response is incomplete; otherwise starts
// closing the connection or parses the next request.
void Session::written() {
  if (state_ != State::Answering) return;
  if (!complete_) return plan_beat();
  if (last_) {
    state_ = State::Leaving;
    arrived_.clear();
    transport_->finish_writing();
    within(kCloseTimeout, &Session::close);
  } else {
    state_ = State::Arriving;
    within({}, nullptr);
    parse();
  }
  read();
}

// Sets the session's only timer to call `action` after `time`, replacing the previous setting. A null action cancels
// the timer.
void Session::within(milliseconds time, void (Session::*action)()) {
  const std::uint64_t number = ++timer_generation_;
  timer_.cancel();
  if (action == nullptr) return;
  timer_.expires_after(time);
  timer_.async_wait([self = shared_from_this(), number, action](error_code error) {
    if (!error && number == self->timer_generation_ && self->state_ != State::Closed) (*self.*action)();
  });
}

}  // namespace clus::net
