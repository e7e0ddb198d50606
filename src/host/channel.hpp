#pragma once
// One end of the private connection between a host and its user: a socket pair, or on Windows a pipe. One thread may
// send while another receives.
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

  explicit Channel(std::intptr_t handle);  // takes it over
  ~Channel();
  std::intptr_t handle() const { return handle_; }

  // Blocks until the other end has room for all. Returns false if that end is closed, or after stop_sending().
  bool send(std::string_view bytes);
  void stop_sending();  // from any thread

  // Returns what has come, valid until the next call; empty if the time is up. Nothing: the other end is closed.
  std::optional<std::string_view> receive(int timeout_ms);

 private:
  struct System;
  std::intptr_t handle_;
  std::unique_ptr<System> system_;
};

}  // namespace clus::host
