#pragma once
// What the network module gives the library: one HttpConnection. On Windows each of the two has a C++ runtime of its own, so
// neither memory nor exceptions pass between them. A change of this file needs a new number in the name of the entry.
#include <cstddef>
#include <cstdint>

#include "base/error.hpp"

namespace clus::net {

// Errors and threads: as of HttpConnection.
class Channel {
 public:
  // Connects if need be, and sends a request. After an error the other side has not got it.
  virtual Error send(const char* target, const char* body, std::size_t size, std::int64_t timeout_ms) noexcept = 0;

  // Waits for the answer. IoPending: a heartbeat has come instead. Unavailable: the server has too many clients.
  // IncompatibleVersions: it does not know the request.
  virtual Error receive(std::int64_t timeout_ms) noexcept = 0;

  // Returns the body of the answer, or the cause of the error. Valid until the next call.
  virtual const char* text(std::size_t* size) noexcept = 0;

  virtual void wake() noexcept = 0;
  virtual int descriptor() noexcept = 0;
  virtual void destroy() noexcept = 0;

 protected:
  ~Channel() = default;
};

// Texts are UTF-8; those that do not apply are empty. Null: there is not enough memory.
using OpenChannel = Channel*(const char* host, std::uint16_t port, const char* certificate_file,
                             const char* socket) noexcept;
inline constexpr char kOpenChannel[] = "clusapi_open_channel_1";

}  // namespace clus::net
