#pragma once
// For a test in which something has to happen within a time that the test chooses.
#include <chrono>

namespace clus::test {

// Returns whether `attempt` succeeds with the time `first`, or with a longer one. Busy cores can spoil a short time,
// but a fault spoils them all.
template <class Attempt>
bool with_time_enough(std::chrono::milliseconds first, Attempt&& attempt) {
  for (auto time = first; time < std::chrono::seconds(15); time *= 5)
    if (attempt(time)) return true;
  return false;
}

}  // namespace clus::test
