#pragma once
// Keeps the armed watchdog device open after the runner's child process that armed it has died. Otherwise another
// program could open the device, and disarm it or extend the timeout on which other machines rely.
#include <optional>

#include "base/clock.hpp"
#include "base/descriptor.hpp"

namespace clus::node {

// Holds the watchdog's descriptor as an unread message in a socket pair. Create it before fork(), so that the runner
// and its child processes share the sockets.
class ArmedDevice {
 public:
  struct Kept {
    Descriptor device;
    Millis timeout_ms = 0;
  };

  ArmedDevice();  // throws if the socket pair cannot be created

  void keep(int device, Millis timeout_ms) const;  // replaces the held descriptor; throws on failure
  std::optional<Kept> find() const;                // returns a duplicate of the held descriptor, if any
  void drop() const;

 private:
  Descriptor in_, out_;
};

}  // namespace clus::node
