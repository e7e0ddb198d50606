#pragma once
// One end of the private connection between a resource host and the process that started it: a socket pair, or on
// Windows a pipe. One thread may send while another receives.
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>

#include "base/result.hpp"

namespace clus::host {

class Channel {
 public:
  using Pair = std::pair<std::unique_ptr<Channel>, std::unique_ptr<Channel>>;
  static Result<Pair> make_pair();

  explicit Channel(std::intptr_t handle);  // takes ownership of the socket or pipe handle
  ~Channel();
  std::intptr_t handle() const { return handle_; }

  // Sends all bytes, blocking while the buffer is full. Returns false on any error, as when the other end is closed or
  // stop_sending() interrupts.
  bool send(std::string_view bytes);
  void stop_sending();  // makes a blocked send() fail; any thread may call this

  // Returns the received bytes, which are valid until the next call. Returns an empty view after a timeout or a signal,
  // and nullopt if the other end is closed or the read fails.
  std::optional<std::string_view> receive(int timeout_ms);

 private:
  struct System;
  std::intptr_t handle_;
  std::unique_ptr<System> system_;
};

}  // namespace clus::host
