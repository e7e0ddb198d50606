#pragma once
// Opens connections to a cluster daemon. The network code is in a separate shared library, the network module, which is
// loaded on demand. A program that uses only simulated clusters in its own process never loads it.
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

// Creates a channel to `address`. The first call loads the network module, preferably from the library's folder; like
// OpenSSL, the module is never unloaded. Fails with BadConfiguration and a message if the module cannot be loaded.
Result<OwnedChannel> open_channel(const Address& address, const std::string& certificate_file);

}  // namespace clus::net
