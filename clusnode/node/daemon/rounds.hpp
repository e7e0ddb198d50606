#pragma once
// Repeats a piece of work in a thread of its own, for as long as this object exists.
#include <chrono>
#include <functional>
#include <thread>

namespace clus::node {

class Rounds {
 public:
  // What a round throws is logged, unless the one before has thrown the same.
  Rounds(std::chrono::milliseconds pause, std::function<void()> round);

 private:
  std::jthread thread_;
};

}  // namespace clus::node
