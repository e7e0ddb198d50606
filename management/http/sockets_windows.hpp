#pragma once
// Starts Winsock for the HTTP server, only when a server is created.

namespace clus::net {

// Keeps Winsock started. An instance must exist before the first socket is created, and outlive the last socket.
class StartedSockets {
 public:
  StartedSockets();
  ~StartedSockets();
  StartedSockets(const StartedSockets&) = delete;
  StartedSockets& operator=(const StartedSockets&) = delete;

 private:
  bool is_started_ = false;
};

}  // namespace clus::net
