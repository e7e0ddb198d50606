#include "net/http_connection.hpp"

#include "net/transport.hpp"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>
#include <limits>
#include <optional>
#include <sstream>

#include "base/cause.hpp"
#include "net/resolver.hpp"

namespace clus::net {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;

constexpr std::size_t kReadSize = 64u << 10;
constexpr std::chrono::milliseconds kHeadStart{250};  // delay before also trying the host's next address

std::string request_text(http::verb verb, const Address& to, std::string_view target, const Headers& headers,
                         std::string_view body) {
  http::request<http::empty_body> request(verb, {target.data(), target.size()}, 11);
  request.set(http::field::host, to.socket.empty() ? text_of(to) : "localhost");
  request.set(http::field::content_type, "application/json");
  for (const auto& [name, value] : headers) request.set(name, value);
  request.content_length(body.size());
  std::ostringstream text;
  text << request.base();
  return std::move(text).str().append(body);
}

// Makes the socket non-inheritable. A child process would otherwise keep the connection open after this process exits.
void keep_from_children(Socket& socket) {
#if defined(_WIN32)
  SetHandleInformation(reinterpret_cast<HANDLE>(static_cast<SOCKET>(socket.native_handle())), HANDLE_FLAG_INHERIT, 0);
#else
  ::fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
#endif
}

// On Linux, makes the kernel break the connection when data or a single keepalive stays unacknowledged for about two
// seconds. The daemon can then reconnect over another network before its lease expires.
void break_when_silent([[maybe_unused]] Socket& socket) {
#if defined(TCP_USER_TIMEOUT)
  constexpr int kOn = 1, kEverySecond = 1, kSilence_ms = 1'900;
  const auto set = [&](int level, int option, int value) {
    ::setsockopt(socket.native_handle(), level, option, &value, sizeof value);
  };
  set(IPPROTO_TCP, TCP_KEEPIDLE, kEverySecond);
  set(IPPROTO_TCP, TCP_KEEPINTVL, kEverySecond);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, kSilence_ms);
  set(SOL_SOCKET, SO_KEEPALIVE, kOn);
#endif
}

}  // namespace

// The implementation of HttpConnection. Each operation is started asynchronously and then awaited, because Asio's
// synchronous calls cannot have a deadline.
class HttpConnection::Stream {
 public:
  explicit Stream(Address address) : address_(std::move(address)), name_(text_of(address_)) {}

  const Address& address() const noexcept { return address_; }
  bool connected() const noexcept { return connected_; }

  Status connect(Deadline deadline) {
    if (connected_) return {};
    close();
    const auto ends = endpoints(deadline);
    if (!ends) return ends.error();
    Socket socket(io_);
    const auto reached = reach_any(*ends, deadline, socket);
    if (!reached) return reached.error();
    if (ends->size() > 1) prefer(address_.host, resolved_[*reached]);
    if (address_.socket.empty()) socket.set_option(asio::ip::tcp::no_delay(true), error_);
    if (has_fallbacks(address_.host)) break_when_silent(socket);
    const std::string& certified = address_.certified_as.empty() ? address_.host : address_.certified_as;
    transport_ = address_.tls ? address_.tls->to_server(std::move(socket), certified)
                              : std::make_unique<Transport>(std::move(socket));
    start();
    transport_->shake_hands(finished());
    if (!await(deadline)) return give_up();
    if (error_) return fail();
    connected_ = true;
    return {};
  }

  Status send(http::verb verb, std::string_view target, const Headers& headers, std::string_view body,
              Deadline deadline) {
    if (!connected_) return Error::ReadFault;
    expect_answer();
    const std::string text = request_text(verb, address_, target, headers, body);
    for (asio::const_buffer rest = asio::buffer(text); rest.size() != 0; rest += count_) {
      start();
      transport_->write_some(rest, finished());
      if (!await(deadline)) return give_up();
      if (error_) return read_refusal(deadline);
    }
    return {};
  }

  Result<Answer> answer(Deadline deadline) {
    if (!connected_ || !parser_) return Error::ReadFault;
    while (!parser_->is_done()) {
      if (const Status read = read_some(deadline, &woken_); !read) {
        if (read.error() == Error::WaitTimeout) woken_ = false;
        return read.error();
      }
    }
    Answer result{parser_->get().result_int(), std::move(parser_->get().body())};
    if (result.status == kProcessing) {
      expect_answer();
      parse();  // after "102 Processing", the final response may already be in the buffer
      if (error_) return fail().error();
      return result;
    }
    const bool stays = parser_->keep_alive();
    parser_.reset();
    if (!stays) close();
    return result;
  }

  Result<std::string> line(Deadline deadline) {
    if (!connected_ || !parser_) return Error::ReadFault;
    for (;;) {
      std::string& body = parser_->get().body();
      if (const auto end = body.find('\n', searched_); end != std::string::npos) {
        std::string text = body.substr(0, end);
        body.erase(0, end + 1);
        searched_ = 0;
        return text;
      }
      searched_ = body.size();
      if (parser_->is_done()) {
        close();
        return Error::NoMoreItems;
      }
      if (const Status read = read_some(deadline, &woken_); !read) {
        if (read.error() == Error::WaitTimeout) woken_ = false;
        return read.error();
      }
    }
  }

  int descriptor() noexcept { return transport_ ? transport_->descriptor() : -1; }

  void wake() {
    asio::post(io_, [this] { woken_ = true; });
  }

  void close() noexcept {
    if (transport_) transport_->close();
    do {  // run the handler of the cancelled operation now, because it refers to this object
      io_.restart();
    } while (!done_ && io_.run_one() != 0);
    done_ = true;
    connected_ = reading_ = false;
    transport_.reset();
    parser_.reset();
    buffer_.clear();
  }

 private:
  using Endpoints = std::vector<Socket::endpoint_type>;

  Result<Endpoints> endpoints(Deadline deadline) {
    if (!address_.socket.empty()) {
#if defined(BOOST_ASIO_HAS_LOCAL_SOCKETS)
      try {
        return Endpoints{asio::local::stream_protocol::endpoint(address_.socket)};
      } catch (const boost::system::system_error&) {
        return cause::keep(Error::PathTooLong, "The path " + name_ + " is too long for a Unix socket.");
      }
#else
      return cause::keep(Error::NotSupported,
                         "This system does not support Unix sockets: use the host and port of the server.");
#endif
    }
    resolved_ = resolve(address_.host, deadline, error_);
    if (error_) return nobody_there().error();
    Endpoints ends;
    for (const auto& entry : resolved_) ends.emplace_back(asio::ip::tcp::endpoint(entry, address_.port));
    return ends;
  }

  // Connects `socket` to the first endpoint that accepts, and returns that endpoint's index. The attempts are staggered
  // and overlap, so an unresponsive endpoint does not block the others.
  Result<std::size_t> reach_any(const Endpoints& ends, Deadline deadline, Socket& socket) {
    struct Race {  // shared with the handlers, because losing attempts complete after this function returns
      std::size_t failed = 0;
      error_code error = asio::error::host_not_found;
      std::optional<std::size_t> winner;
    };
    const auto race = std::make_shared<Race>();
    std::vector<Socket> attempts;
    attempts.reserve(ends.size());
    for (std::size_t i = 0; i < ends.size() && !race->winner; ++i) {
      const auto ended = [race, i](error_code result) {
        if (result) {
          ++race->failed;
          race->error = result;
        } else if (!race->winner) {
          race->winner = i;
        }
      };
      Socket& attempt = attempts.emplace_back(io_);
      if (attempt.open(ends[i].protocol(), error_)) {
        ended(error_);
      } else {
        keep_from_children(attempt);
        attempt.async_connect(ends[i], ended);
      }
      const auto now = Clock::now();
      const auto left = static_cast<int>(ends.size() - i);
      const Deadline next = left == 1 ? deadline : now + std::min<Clock::duration>(kHeadStart, (deadline - now) / left);
      while (!race->winner && race->failed <= i && run_one(next)) {
      }
    }
    if (race->winner) {
      socket = std::move(attempts[*race->winner]);
      return *race->winner;
    }
    if (race->failed < ends.size()) return Error::WaitTimeout;
    error_ = race->error;
    return nobody_there().error();
  }

  Status nobody_there() {
    if (error_ == boost::system::errc::permission_denied)
      return cause::keep(Error::AccessDenied, "This user may not connect to " + name_ +
                                                  ". Check the permissions of the socket and its folder.");
    return cause::keep(Error::HostNodeNotAvailable, "Cannot connect to " + name_ + ": " + error_.message() +
                                                        ". Start the server there, or correct the address.");
  }

  void expect_answer() {
    parser_.emplace();
    // Lift the limit on the body size. Beast 1.74 would reject every body with the "no limit" setting.
    parser_->body_limit(std::numeric_limits<std::uint64_t>::max());
    parser_->eager(true);
    searched_ = 0;
  }

  void start() { done_ = false; }
  void finish(error_code result, std::size_t count = 0) {
    error_ = result;
    count_ = count;
    done_ = true;
  }
  Transport::Done finished() {
    return [this](error_code result, std::size_t count) { finish(result, count); };
  }

  // Reads and parses the next part of the response. After a timeout the read stays pending, and the next call resumes
  // it.
  Status read_some(Deadline deadline, const bool* woken = nullptr) {
    if (!reading_) {
      start();
      reading_ = true;
      transport_->read_some(buffer_.prepare(kReadSize), finished());
    }
    if (!await(deadline, woken)) return Error::WaitTimeout;
    reading_ = false;
    buffer_.commit(count_);
    if (error_ == asio::error::eof && parser_->got_some()) parser_->put_eof(error_);  // EOF can end a response
    if (!error_) parse();
    return error_ ? fail() : Status{};
  }

  void parse() {
    while (buffer_.size() != 0 && !parser_->is_done()) {
      const std::size_t taken = parser_->put(buffer_.data(), error_);
      buffer_.consume(taken);
      if (error_ == http::error::need_more) {
        error_ = {};
        return;
      }
      if (error_ || taken == 0) return;
    }
  }

  // Reads the response after a failed write. A server that rejects a request may respond and close the connection
  // before the request is fully sent.
  Status read_refusal(Deadline deadline) {
    while (!parser_->is_done()) {
      const Status read = read_some(deadline);
      if (read.error() == Error::WaitTimeout) return give_up();
      if (!read) return read;
    }
    return {};
  }

  // Waits for the current operation until the deadline or a wake(). Returns whether the operation completed, even with
  // an error.
  bool await(Deadline deadline, const bool* woken = nullptr) {
    while (!done_ && (woken == nullptr || !*woken) && run_one(deadline)) {
    }
    return done_;
  }

  // Runs one completion handler, waiting until the deadline at most. Returns whether a handler ran.
  bool run_one(Deadline deadline) {
    io_.restart();
    // After the deadline, run_one_until() runs nothing, so poll_one() runs a handler that is already due.
    return io_.run_one_until(deadline) != 0 || io_.poll_one() != 0;
  }

  Status give_up() {
    close();
    return Error::WaitTimeout;
  }
  Status fail() {
    const Error error = transport_->explain(error_, name_);
    close();
    return error;
  }

  const Address address_;
  const std::string name_;
  std::vector<asio::ip::address> resolved_;  // the host's IP addresses at the last connect
  asio::io_context io_{1};
  std::unique_ptr<Transport> transport_;
  boost::beast::flat_buffer buffer_;
  std::optional<http::response_parser<http::string_body>> parser_;
  std::size_t searched_ = 0;  // length of the body prefix that is known to contain no line break
  bool connected_ = false, reading_ = false, done_ = true, woken_ = false;
  error_code error_;  // result of the last asynchronous operation
  std::size_t count_ = 0;
};

HttpConnection::HttpConnection(Address address) : stream_(std::make_unique<Stream>(std::move(address))) {}
HttpConnection::~HttpConnection() { close(); }

const Address& HttpConnection::address() const noexcept { return stream_->address(); }
bool HttpConnection::connected() const noexcept { return stream_->connected(); }
Status HttpConnection::connect(Deadline deadline) { return stream_->connect(deadline); }
Status HttpConnection::post(std::string_view target, const Headers& headers, const std::string& body,
                            Deadline deadline) {
  return stream_->send(http::verb::post, target, headers, body, deadline);
}
Status HttpConnection::get(std::string_view target, Deadline deadline, const std::string& body) {
  return stream_->send(http::verb::get, target, {}, body, deadline);
}
Result<Answer> HttpConnection::answer(Deadline deadline) { return stream_->answer(deadline); }
Result<std::string> HttpConnection::line(Deadline deadline) { return stream_->line(deadline); }
int HttpConnection::descriptor() noexcept { return stream_->descriptor(); }
void HttpConnection::wake() { stream_->wake(); }
void HttpConnection::close() noexcept { stream_->close(); }

Result<Answer> ask_over(HttpConnection& connection, std::string_view target, const std::string& body,
                        Deadline deadline) {
  Status sent = connection.connect(deadline);
  if (sent) sent = connection.post(target, {}, body, deadline);
  Result<Answer> answer = sent ? connection.answer(deadline) : sent.error();
  while (answer && answer->status == kProcessing) answer = connection.answer(deadline);
  if (answer.error() == Error::WaitTimeout)
    return cause::keep(Error::WaitTimeout, text_of(connection.address()) + " did not respond in time.");
  return answer;
}

Result<Answer> ask_once(const Address& address, std::string_view target, const std::string& body, Deadline deadline) {
  HttpConnection connection(address);
  return ask_over(connection, target, body, deadline);
}

}  // namespace clus::net
