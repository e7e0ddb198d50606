// One connection to a daemon's server: the first byte says how many bytes arrive at once, and the rest is what the client
// sends. Each request that reaches the handler keeps to the limits and gets an answer, and the session ends with its client.
#include "http/session.hpp"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <future>

#include "input.hpp"

using clus::fuzz::require;
using namespace clus::net;
namespace asio = boost::asio;

namespace {

constexpr std::size_t kLongestBody = 64;

struct Client {
  std::string unsent, received;
  std::size_t at_once = 1;
  Transport::Done waiting_read;  // when all is sent
};

class ClientTransport final : public Transport {
 public:
  ClientTransport(asio::io_context& io, Client& client) : Transport(Socket(io, {AF_UNIX, 0})), client_(client) {}

  void read_some(asio::mutable_buffer bytes, Done done) override {
    const std::size_t size = asio::buffer_copy(bytes, asio::buffer(client_.unsent, client_.at_once));
    client_.unsent.erase(0, size);
    if (size == 0)
      client_.waiting_read = std::move(done);
    else
      finish(std::move(done), size);
  }

  void write_some(asio::const_buffer bytes, Done done) override {
    client_.received.append(static_cast<const char*>(bytes.data()), bytes.size());
    finish(std::move(done), bytes.size());
  }

 private:
  void finish(Done done, std::size_t size) {
    asio::post(socket_.get_executor(), [done = std::move(done), size] { done({}, size); });
  }

  Client& client_;
};

void answer(const Request& request, Reply& reply) {
  if (request.target == "/lines")
    reply.line("line");
  else if (request.target != "/silent")
    reply.answer(200, "{}");
}

std::size_t count_of(const std::string& text, std::string_view part) {
  std::size_t count = 0;
  for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

// Returns when neither the session nor its one handler has anything left to do.
void run_until_quiet(asio::io_context& io, asio::thread_pool& handlers) {
  for (io.restart(); io.poll() != 0; io.restart()) {
    std::promise<void> turn;
    const std::future<void> reached = turn.get_future();
    asio::post(handlers, [turn = std::move(turn)]() mutable { turn.set_value(); });
    reached.wait();
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  constexpr std::chrono::hours kNever{1};
  clus::fuzz::Input input(data, size);
  asio::io_context io;
  Client client;
  client.at_once += input.byte();
  client.unsent = input.rest();

  std::size_t handled = 0, left = 0;
  bool keeps_limits = true;
  const auto handle = [&](const Request& request, Reply reply) {
    ++handled;
    keeps_limits &= request.body.size() <= kLongestBody && (request.method == "GET" || request.method == "POST");
    answer(request, reply);
  };
  Surroundings around{handle,
                      {.request_bytes = kLongestBody, .arrival = kNever, .handshake = kNever, .heartbeat = kNever},
                      asio::thread_pool(1),
                      [](Session&) { return true; },
                      [&](Session&) { ++left; }};
  auto session =
      std::make_shared<Session>(around, std::make_unique<ClientTransport>(io, client), io.get_executor(), Peer{});
  const std::weak_ptr<Session> watched = session;
  std::exchange(session, nullptr)->start();
  run_until_quiet(io, around.handlers);
  require(keeps_limits, "a handler gets only GET and POST, and no body that is too long");
  require(count_of(client.received, "HTTP/1.1 200 ") + count_of(client.received, "HTTP/1.1 500 ") == handled,
          "each request has one answer");

  require(client.waiting_read != nullptr, "the session takes all that is sent, and waits for more");
  std::exchange(client.waiting_read, nullptr)(asio::error::eof, 0);
  run_until_quiet(io, around.handlers);
  require(left == 1 && watched.expired(), "the session ends with its client");
  return 0;
}
