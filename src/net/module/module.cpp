// The shared library through which clusapi makes HTTP connections: libclusapi-net.so or clusapi-net.dll.
#include <optional>
#include <type_traits>

#include "base/cause.hpp"
#include "base/process_identity.hpp"
#include "net/http_connection.hpp"
#include "net/module/channel.hpp"
#include "net/module/winsock.hpp"
#include "net/tls/identity.hpp"

namespace clus::net {
namespace {

Deadline in(std::int64_t time_ms) { return Clock::now() + std::chrono::milliseconds(time_ms); }

class HttpChannel final : public Channel {
 public:
  HttpChannel(Address address, const std::string& certificate) {
    unusable_ = run_guarded([&] {
      if (const int failure = start_sockets(); failure != 0)
        return cause::keep(Error::NoSystemResources,
                           "Cannot initialize Winsock: error " + std::to_string(failure) + ".");
      if (!certificate.empty()) {
        auto tls = load_tls({certificate, certificate, certificate});
        if (!tls) return tls.error();
        address.tls = *std::move(tls);
      }
      http_.emplace(std::move(address));
      return Error::None;
    });
  }
  // NOLINTNEXTLINE(clang-diagnostic-unnecessary-virtual-specifier): other compilers warn without `virtual`
  virtual ~HttpChannel() = default;

  Error send(const char* target, const char* body, std::size_t size, std::int64_t timeout_ms) noexcept override {
    if (!http_) return unusable_;
    return run_guarded([&] {
      const ProcessIdentity identity;  // suspend impersonation: the client may lack access to the socket device
      const Deadline deadline = in(timeout_ms);
      if (const Status connected = http_->connect(deadline); !connected) return connected.error();
      return http_->post(target, {{"Content-Type", "application/octet-stream"}}, {body, size}, deadline).error();
    });
  }

  Error receive(std::int64_t timeout_ms) noexcept override {
    if (!http_) return unusable_;
    return run_guarded([&] {
      auto answer = http_->answer(in(timeout_ms));
      if (!answer) return answer.error();
      if (answer->status != 200) return error_of(*answer);
      text_ = std::move(answer->body);
      return Error::None;
    });
  }

  const char* text(std::size_t* size) noexcept override {
    *size = text_.size();
    return text_.data();
  }

  void wake() noexcept override {
    try {
      if (http_) http_->wake();
    } catch (const std::bad_alloc&) {  // harmless: the server's next heartbeat wakes the blocked receive()
    }
  }

  int descriptor() noexcept override { return http_ ? http_->descriptor() : -1; }
  void destroy() noexcept override { delete this; }

 private:
  Error error_of(const Answer& answer) const {
    if (answer.status == kProcessing) return Error::IoPending;
    const Error error = answer.status == 403   ? Error::AccessDenied
                        : answer.status == 404 ? Error::IncompatibleVersions
                        : answer.status == 503 ? Error::Unavailable
                                               : Error::ReadFault;
    return cause::keep(error, "The server at " + text_of(http_->address()) + " answers " +
                                  std::to_string(answer.status) + ": " + answer.body);
  }

  // Runs `body` and converts exceptions to an Error. After a failure, text_ holds the error message.
  template <class Body>
  Error run_guarded(const Body& body) noexcept {
    text_.clear();
    try {
      cause::forget();
      const Error error = body();
      if (error != Error::None) text_ = cause::kept_for(error);
      return error;
    } catch (const std::exception& e) {
      try {
        text_ = std::string("The network module failed: ") + e.what();
      } catch (const std::bad_alloc&) {  // no memory for a message; return only the error code
      }
      return Error::NoSystemResources;
    }
  }

  std::optional<HttpConnection> http_;
  Error unusable_ = Error::None;
  std::string text_;
};

}  // namespace
}  // namespace clus::net

#if defined(_WIN32)
#define CLUS_ENTRY extern "C" __declspec(dllexport)
#else
#define CLUS_ENTRY extern "C" __attribute__((visibility("default")))
#endif

CLUS_ENTRY clus::net::Channel* clusapi_open_channel_1(const char* host, std::uint16_t port,
                                                      const char* certificate_file, const char* socket) noexcept {
  try {
    return new clus::net::HttpChannel({.host = host, .port = port, .socket = socket}, certificate_file);
  } catch (const std::bad_alloc&) {
    return nullptr;
  }
}
static_assert(std::is_same_v<decltype(clusapi_open_channel_1), clus::net::OpenChannel>);
