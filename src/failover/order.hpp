#pragma once
// Orders and reports. The planner never knows what a start or a stop will bring. It gives a numbered order, and whoever
// runs the resource reports. A report with another number is late, and changes nothing. Time alone only ends an order
// as a timeout.
#include <cstdint>
#include <optional>
#include <string>

#include "base/error.hpp"
#include "failover/place.hpp"

namespace clus::failover {

struct Group;
struct Resource;

enum class Task : std::uint32_t {
  None = 0,  // the last order has ended
  Start = 1,
  Stop = 2,
  Terminate = 3,  // ends the resource by force, also in the middle of a start or a stop
};

// The last order that a resource was given. It replaces all earlier ones.
struct Order {
  std::uint32_t number = 0;
  Task task = Task::None;
  NodeNumber node = 0;
  std::int64_t deadline_ms = 0;
  bool is_open() const { return task != Task::None; }
  bool operator==(const Order&) const = default;
};

// Ends an order. A resource that is online fails by another report with the number of its start.
struct Report {
  std::uint32_t order = 0;
  Error status = Error::None;
  std::string why{};  // it has failed, and the remedy, in whole sentences; may be empty
  bool operator==(const Report&) const = default;
};

// The way to whoever runs resources, and back. A report may arrive at any time, also in the moment of its order.
class Mailbox {
 public:
  virtual ~Mailbox() = default;

  // Passes on the order that the resource has just been given.
  virtual void send(const Group& group, const Resource& resource) = 0;

  // Takes out a report about the resource that has arrived by now.
  virtual std::optional<Report> receive(const Group& group, const Resource& resource) = 0;
};

}  // namespace clus::failover
