#pragma once
// Connections for the library, which links no network code: a program with the embedded engine never loads any.
#include <memory>
#include <string>

#include "base/result.hpp"
#include "net/address.hpp"
#include "net/module/channel.hpp"

namespace clus::net {

struct DestroyChannel {
  void operator()(Channel* channel) const noexcept { channel->destroy(); }
};
using OwnedChannel = std::unique_ptr<Channel, DestroyChannel>;

inline std::string_view text_of(net::Channel& channel) {
  std::size_t size = 0;
  const char* const text = channel.text(&size);
  return {text, size};
}

// Loads the module the first time, best from beside the library. It stays until the process ends, as OpenSSL does.
// BadConfiguration, with a cause: it is missing.
Result<OwnedChannel> open_channel(const Address& address, const std::string& certificate_file);

}  // namespace clus::net
