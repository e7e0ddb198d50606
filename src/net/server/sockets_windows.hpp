#pragma once
// What a server needs of Windows. A program that serves nobody starts without it.

namespace clus::net {

// Has to be there before the first socket, and until after the last.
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
