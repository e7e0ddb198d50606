#pragma once
// Keeps an armed watchdog open when the shift that has opened it dies. Only one process can open such a device, and the
// next one could disarm it or prolong its timeout, on which other machines count.
#include <optional>

#include "base/clock.hpp"
#include "base/descriptor.hpp"

namespace clus::node {

// Made before fork(), and shared by the runner and its shifts: the device waits in a socket that all of them have.
class ArmedDevice {
 public:
  struct Kept {
    Descriptor device;
    Millis timeout_ms = 0;
  };

  ArmedDevice();  // throws

  void keep(int device, Millis timeout_ms) const;  // instead of what it had; throws
  std::optional<Kept> find() const;                // it stays kept
  void drop() const;

 private:
  Descriptor in_, out_;
};

}  // namespace clus::node
