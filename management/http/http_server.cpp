#include "http/http_server.hpp"

#if !defined(_WIN32)
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/post.hpp>
#include <cstdio>
#include <fstream>
#include <list>
#include <mutex>
#include <set>
#include <thread>

#include "base/cause.hpp"
#include "base/log.hpp"
#include "http/local_peer.hpp"
#include "http/session.hpp"
#include "http/sockets_windows.hpp"

namespace clus::net {

namespace asio = boost::asio;
using asio::ip::tcp;

namespace {

constexpr std::chrono::milliseconds kPause{100};  // delay before retrying a failed accept, as when out of sockets

Error refuse(const Address& where, const std::string& why) {
  return cause::keep(Error::BadConfiguration, "Cannot listen on " + text_of(where) + ": " + why +
                                                  ". Stop the program that uses it, or choose another address.");
}

// Binds and listens so that the port is reusable right after a server exits, but never while a server listens. Windows
// needs SO_EXCLUSIVEADDRUSE, because there SO_REUSEADDR would let a second server take the port.
void listen_at(tcp::acceptor& acceptor, const tcp::endpoint& end, error_code& error) {
#if defined(_WIN32)
  acceptor.set_option(asio::detail::socket_option::boolean<SOL_SOCKET, SO_EXCLUSIVEADDRUSE>(true));
#else
  acceptor.set_option(asio::socket_base::reuse_address(true));
#endif
  acceptor.bind(end, error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
}

#if !defined(_WIN32)

using Local = asio::local::stream_protocol;

// Sets TCP_NODELAY, and keepalives that detect an unreachable client machine within 10 seconds.
void watch_over(tcp::socket& socket) {
  const auto set = [&](int level, int name, int value) {
    ::setsockopt(socket.native_handle(), level, name, &value, sizeof value);
  };
  set(IPPROTO_TCP, TCP_NODELAY, 1);
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, 4);
  set(IPPROTO_TCP, TCP_KEEPINTVL, 2);
  set(IPPROTO_TCP, TCP_KEEPCNT, 3);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, 10'000);
}

// Returns the credentials of a Unix socket's client. Reads the process name right away, because the process may exit
// before a handler asks.
std::optional<Peer> peer_of(Local::socket& socket) {
  ucred other{};
  socklen_t size = sizeof other;
  if (::getsockopt(socket.native_handle(), SOL_SOCKET, SO_PEERCRED, &other, &size) != 0) return std::nullopt;
  Peer peer{.origin = "user " + std::to_string(other.uid), .user = other.uid, .process = other.pid};
  std::getline(std::ifstream("/proc/" + std::to_string(other.pid) + "/comm"), peer.program);
  peer.groups = groups_of_client(socket.native_handle());
  peer.groups.push_back(other.gid);
  return peer;
}

// Listens on a Unix socket, replacing a stale socket file of a dead server. The file gets mode 0600 from the socket at
// bind(), so other users never have a chance to connect.
void open_socket(Local::acceptor& acceptor, const std::string& path, error_code& error) {
  const Local::endpoint end(path);
  Local::socket other(acceptor.get_executor());
  other.connect(end, error);
  if (!error) {
    error = asio::error::address_in_use;
    return;
  }
  if (error == asio::error::connection_refused) ::unlink(path.c_str());
  acceptor.open(end.protocol());
  ::fchmod(acceptor.native_handle(), S_IRUSR | S_IWUSR);
  acceptor.bind(end, error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
}

#endif

}  // namespace

class HttpServer::Core {
 public:
  Core(Handler handler, const Limits& limits)
      : around_{std::move(handler), limits, asio::thread_pool(limits.handlers),
                [this](Session& session) { return admit(session); }, [this](Session& session) { forget(session); }},
        thread_([this] { run(); }) {}

  ~Core() { stop(); }

  Result<std::uint16_t> listen_without_tls(const std::string& address, std::uint16_t port) {
    const auto acceptor = std::make_shared<tcp::acceptor>(io_);
    error_code error;
    const tcp::endpoint end(asio::ip::make_address(address, error), port);
    if (!error) acceptor->open(end.protocol(), error);
    if (!error) listen_at(*acceptor, end, error);
    if (error) return refuse({address, port}, error.message());
    const std::uint16_t taken = acceptor->local_endpoint().port();
    start_accepting(acceptor, [this](tcp::socket socket) {
      error_code gone;
      const auto from = socket.remote_endpoint(gone);
      if (gone) return;
      socket.set_option(tcp::no_delay(true), gone);
      is_open_to_all_ = true;
      receive(std::make_unique<Transport>(Socket(std::move(socket))),
              {.origin = text_of({from.address().to_string(), from.port()})});
    });
    return taken;
  }

#if !defined(_WIN32)
  Result<std::uint16_t> listen_on_port(const Address& where) {
    if (!where.tls)
      return cause::keep(Error::InvalidParameter, "Cannot listen on " + text_of(where) +
                                                      " without certificates. Specify this machine's certificates.");
    error_code error;
    std::uint16_t port = where.port;
    const auto found = tcp::resolver(io_).resolve(where.host, std::to_string(port), tcp::resolver::passive, error);
    if (error) return refuse(where, error.message());
    for (const auto& entry : found) {
      const tcp::endpoint end(entry.endpoint().address(), port);
      const auto acceptor = std::make_shared<tcp::acceptor>(io_);
      acceptor->open(end.protocol(), error);
      if (error == asio::error::address_family_not_supported && found.size() > 1) continue;  // no IPv6 on this system
      if (error) return refuse(where, error.message());
      if (end.protocol() == tcp::v6()) acceptor->set_option(asio::ip::v6_only(true));  // IPv4 gets a separate acceptor
      listen_at(*acceptor, end, error);
      if (error) return refuse(where, error.message());
      port = acceptor->local_endpoint().port();
      start_accepting(acceptor, [this, tls = where.tls](tcp::socket socket) {
        error_code gone;
        const auto from = socket.remote_endpoint(gone);
        if (gone) return;
        watch_over(socket);
        // Find the local user who owns the client's socket. Do so before the TLS handshake, whose success then proves
        // that no other process had taken over the client's port.
        const auto owner = owner_of_client(socket.native_handle());
        receive(tls->to_client(Socket(std::move(socket))),
                {.origin = text_of({from.address().to_string(), from.port()}), .socket_owner = owner});
      });
    }
    return port;
  }

  Status listen_on_socket(const Address& where) {
    const auto acceptor = std::make_shared<Local::acceptor>(io_);
    error_code error;
    try {
      open_socket(*acceptor, where.socket, error);
    } catch (const boost::system::system_error& e) {  // for example, the socket path is too long
      error = e.code();
    }
    if (error) return refuse(where, error.message());
    start_accepting(acceptor, [this](Local::socket socket) {
      if (auto peer = peer_of(socket))
        receive(std::make_unique<Transport>(Socket(std::move(socket))), *std::move(peer));
    });
    asio::post(io_, [this, path = where.socket] { paths_.push_back(path); });
    return {};
  }
#endif

  std::vector<std::shared_ptr<Caller>> callers() const {
    const std::lock_guard lock(mutex_);
    std::vector<std::shared_ptr<Caller>> found;
    found.reserve(callers_.size());
    for (const auto& session : callers_) found.push_back(session->caller());
    return found;
  }

  void stop() {
    if (!thread_.joinable()) return;
    asio::post(io_, [this] {
      stopping_ = true;
      for (const auto& close : acceptor_closers_) close();
      for (const std::string& path : paths_) std::remove(path.c_str());
      for (const auto& session : std::list(unadmitted_)) session->close();
      for (const auto& session : std::set(callers_)) session->close();
      work_.reset();
    });
    thread_.join();
    around_.handlers.join();
  }

 private:
  void run() {
    for (;;) {
      try {
        io_.run();
        return;
      } catch (const std::exception& e) {  // typically out of memory while serving a client; keep serving the others
        log::error(std::string("A connection failed: ") + e.what());
      }
    }
  }

  template <class Acceptor, class Welcome>
  void start_accepting(std::shared_ptr<Acceptor> acceptor, Welcome welcome) {
    asio::post(io_, [this, acceptor = std::move(acceptor), welcome = std::move(welcome)] {
      acceptor_closers_.push_back([acceptor] {
        error_code ignored;
        acceptor->close(ignored);
      });
      accept(acceptor, welcome);
    });
  }

  template <class Acceptor, class Welcome>
  void accept(const std::shared_ptr<Acceptor>& acceptor, const Welcome& welcome) {
    acceptor->async_accept(
        [this, acceptor, welcome](error_code error, typename Acceptor::protocol_type::socket socket) {
          if (stopping_) return;
          if (!error) {
            welcome(std::move(socket));
            return accept(acceptor, welcome);
          }
          log::warning("Cannot accept new connections: " + error.message());
          const auto timer = std::make_shared<asio::steady_timer>(io_, kPause);
          timer->async_wait([this, timer, acceptor, welcome](error_code) {
            if (!stopping_) accept(acceptor, welcome);
          });
        });
  }

  // Starts a session for a new connection. If too many connections are still in their handshake, closes the oldest, so
  // that idle connections cannot lock out real clients.
  void receive(std::unique_ptr<Transport> transport, Peer peer) {
    if (unadmitted_.size() >= around_.limits.connections) std::shared_ptr(unadmitted_.front())->close();
    unadmitted_.push_back(
        std::make_shared<Session>(around_, std::move(transport), io_.get_executor(), std::move(peer)));
    unadmitted_.back()->start();
  }

  // Closes the oldest connection that is not streaming a response. Without authentication, one client could otherwise
  // occupy all connections.
  void push_out_oldest_caller() {
    std::shared_ptr<Session> oldest;
    for (const auto& session : callers_) {
      if (session->sends_lines()) continue;
      if (!oldest || session->caller()->peer().since < oldest->caller()->peer().since) oldest = session;
    }
    if (oldest) oldest->close();
  }

  bool admit(Session& session) {
    if (is_open_to_all_ && callers_.size() >= around_.limits.connections) push_out_oldest_caller();
    if (callers_.size() >= around_.limits.connections) return false;
    const std::lock_guard lock(mutex_);
    callers_.insert(session.shared_from_this());
    unadmitted_.remove(session.shared_from_this());
    return true;
  }

  void forget(Session& session) {
    const auto kept = session.shared_from_this();
    const std::lock_guard lock(mutex_);
    callers_.erase(kept);
    unadmitted_.remove(kept);
  }

#if defined(_WIN32)
  StartedSockets sockets_;
#endif
  Surroundings around_;
  asio::io_context io_{1};
  asio::executor_work_guard<asio::io_context::executor_type> work_{io_.get_executor()};

  // Only the I/O thread uses the members from here to unadmitted_, so they need no lock.
  bool stopping_ = false, is_open_to_all_ = false;
  std::vector<std::function<void()>> acceptor_closers_;  // each function closes one acceptor
  std::vector<std::string> paths_;
  std::list<std::shared_ptr<Session>> unadmitted_;  // connections in their handshake or being rejected, oldest first

  mutable std::mutex mutex_;  // guards callers_; the I/O thread, its only writer, may read without the lock
  std::set<std::shared_ptr<Session>> callers_;

  std::thread thread_;
};

HttpServer::HttpServer(Handler handler, const Limits& limits)
    : core_(std::make_unique<Core>(std::move(handler), limits)) {}
HttpServer::~HttpServer() = default;

#if !defined(_WIN32)
Result<std::uint16_t> HttpServer::listen(const Address& where) {
  if (where.socket.empty()) return core_->listen_on_port(where);
  const Status listening = core_->listen_on_socket(where);
  if (!listening) return listening.error();
  return std::uint16_t{0};
}
#endif

Result<std::uint16_t> HttpServer::listen_on_loopback(std::uint16_t port) {
  return listen_without_tls("127.0.0.1", port);
}

Result<std::uint16_t> HttpServer::listen_without_tls(const std::string& address, std::uint16_t port) {
  return core_->listen_without_tls(address, port);
}

std::vector<std::shared_ptr<Caller>> HttpServer::callers() const { return core_->callers(); }

void HttpServer::stop() { core_->stop(); }

}  // namespace clus::net
