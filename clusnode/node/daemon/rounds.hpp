#pragma once
// Calls a function periodically in its own thread, for the lifetime of a Rounds object.
#include <chrono>
#include <functional>
#include <thread>

namespace clus::node {

class Rounds {
 public:
  // Calls `round` repeatedly, with `pause` between the calls. Logs exceptions, except repeats of the previous round's
  // message.
  Rounds(std::chrono::milliseconds pause, std::function<void()> round);

 private:
  std::jthread thread_;
};

}  // namespace clus::node
