#pragma once
// The interface between the clusapi library and its network module, a separate shared library. On Windows each has its
// own C++ runtime, so neither memory ownership nor exceptions may cross. After changing the interface, increment the
// number in kOpenChannel.
#include <cstddef>
#include <cstdint>

#include "base/error.hpp"

namespace clus::net {

// One HTTP connection in the network module. HttpConnection documents the errors and the threading rules.
class Channel {
 public:
  // Connects if necessary, and sends a request. After an error, the server has not received the whole request.
  virtual Error send(const char* target, const char* body, std::size_t size, std::int64_t timeout_ms) noexcept = 0;

  // Waits for the response. Returns IoPending if a heartbeat arrives instead, Unavailable if the server has too many
  // clients, and IncompatibleVersions if the server does not know the request.
  virtual Error receive(std::int64_t timeout_ms) noexcept = 0;

  // Returns the response body, or the error message after a failure. The text is valid until the next call.
  virtual const char* text(std::size_t* size) noexcept = 0;

  virtual void wake() noexcept = 0;
  virtual int descriptor() noexcept = 0;
  virtual void destroy() noexcept = 0;

 protected:
  ~Channel() = default;
};

// The network module's entry point, which creates a Channel. Strings are UTF-8, and empty if unused. Returns null if
// out of memory.
using OpenChannel = Channel*(const char* host, std::uint16_t port, const char* certificate_file,
                             const char* socket) noexcept;
inline constexpr char kOpenChannel[] = "clusapi_open_channel_1";

}  // namespace clus::net
