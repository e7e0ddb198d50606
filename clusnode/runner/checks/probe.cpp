#include "runner/checks/probe.hpp"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <system_error>

#include "base/descriptor.hpp"

namespace clus::runner {
namespace {

using Deadline = std::chrono::steady_clock::time_point;

int begin_to_connect(int socket, const HealthCheck& check) {
  if (check.address.v6) {
    sockaddr_in6 to{};
    to.sin6_family = AF_INET6;
    to.sin6_port = htons(check.port);
    std::memcpy(&to.sin6_addr, check.address.bytes.data(), sizeof to.sin6_addr);
    return ::connect(socket, reinterpret_cast<const sockaddr*>(&to), sizeof to);
  }
  sockaddr_in to{};
  to.sin_family = AF_INET;
  to.sin_port = htons(check.port);
  std::memcpy(&to.sin_addr, check.address.bytes.data(), sizeof to.sin_addr);
  return ::connect(socket, reinterpret_cast<const sockaddr*>(&to), sizeof to);
}

// I/O on a non-blocking socket, with a deadline and cancellation. Each method returns 0 or an errno.
class Conversation {
 public:
  Conversation(int socket, Deadline deadline, const std::stop_token& token)
      : socket_(socket), deadline_(deadline), token_(token) {}

  int connect(const HealthCheck& check) const {
    if (begin_to_connect(socket_, check) != 0 && errno != EINPROGRESS) return errno;
    int error = await(POLLOUT);
    socklen_t size = sizeof error;
    if (error == 0) ::getsockopt(socket_, SOL_SOCKET, SO_ERROR, &error, &size);
    return error;
  }

  int send(std::string_view rest) const {
    while (!rest.empty()) {
      if (const int error = await(POLLOUT)) return error;
      const ssize_t sent = ::send(socket_, rest.data(), rest.size(), MSG_NOSIGNAL);
      if (sent < 0 && errno != EAGAIN && errno != EINTR) return errno;
      if (sent > 0) rest.remove_prefix(static_cast<std::size_t>(sent));
    }
    return 0;
  }

  // Appends received bytes to `text` until it has at least `size` bytes, or the server closes the connection.
  int receive(std::string& text, std::size_t size) const {
    while (text.size() < size) {
      if (const int error = await(POLLIN)) return error;
      std::array<char, 4'096> bytes{};
      const ssize_t got = ::recv(socket_, bytes.data(), bytes.size(), 0);
      if (got == 0) break;
      if (got < 0 && errno != EAGAIN && errno != EINTR) return errno;
      if (got > 0) text.append(bytes.data(), static_cast<std::size_t>(got));
    }
    return 0;
  }

 private:
  int await(short event) const {
    constexpr int kLookAtToken_ms = 100;
    pollfd waited{socket_, event, 0};
    while (!token_.stop_requested() && std::chrono::steady_clock::now() < deadline_)
      if (::poll(&waited, 1, kLookAtToken_ms) > 0) return 0;
    return ETIMEDOUT;
  }

  const int socket_;
  const Deadline deadline_;
  const std::stop_token& token_;
};

constexpr std::size_t kStatusBegin = sizeof "HTTP/1.1", kStatusEnd = kStatusBegin + 3;

constexpr std::size_t kMostAnswer = 65'536;

// Returns the status code of an HTTP/1.x response, or 0 if `answer` does not begin with a status line.
unsigned status_in(std::string_view answer) {
  unsigned status = 0;
  if (answer.size() >= kStatusEnd && answer.starts_with("HTTP/1."))
    std::from_chars(answer.data() + kStatusBegin, answer.data() + kStatusEnd, status);
  return status;
}

// Receives an HTTP response at least up to its status code, skipping interim responses such as "103 Early Hints".
// Returns 0 or an errno.
int receive_status(const Conversation& talk, std::string& answer) {
  constexpr std::string_view kEndOfHeaders = "\r\n\r\n";
  for (std::size_t wanted = kStatusEnd;;) {
    if (const int error = talk.receive(answer, wanted)) return error;
    if (answer.size() < wanted || answer.size() > kMostAnswer || status_in(answer) / 100 != 1) return 0;
    const std::size_t end = answer.find(kEndOfHeaders);
    wanted = end == std::string::npos ? answer.size() + 1 : kStatusEnd;
    if (end != std::string::npos) answer.erase(0, end + kEndOfHeaders.size());
  }
}

std::string judge_answer(const std::string& answer) {
  const unsigned status = status_in(answer);
  if (status == 0) return "the response is not HTTP";
  return status >= 200 && status < 400 ? "" : "the response has status " + std::to_string(status);
}

}  // namespace

std::string probe_service(const HealthCheck& check, Deadline deadline, const std::stop_token& token) {
  const auto words = [](int error) { return std::generic_category().message(error); };
  const Descriptor socket(
      ::socket(check.address.v6 ? AF_INET6 : AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (*socket < 0) return "cannot create a socket (" + words(errno) + ")";
  const Conversation talk(*socket, deadline, token);
  if (const int error = talk.connect(check)) return "cannot connect (" + words(error) + ")";
  if (check.path.empty()) return {};
  std::string answer;
  int error = talk.send("GET " + check.path + " HTTP/1.1\r\nHost: " + check.host +
                        "\r\nUser-Agent: clusnode\r\nConnection: close\r\n\r\n");
  if (error == 0) error = receive_status(talk, answer);
  if (error != 0) return "no response (" + words(error) + ")";

  // Read the rest of the response, briefly, because servers log an error when a client disconnects early.
  const auto soon = std::chrono::steady_clock::now() + std::chrono::milliseconds(500);
  Conversation(*socket, soon, token).receive(answer, kMostAnswer);
  return judge_answer(answer);
}

}  // namespace clus::runner
