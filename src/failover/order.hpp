#pragma once
// Resource operations (Order) and their results (Report). The planner issues a numbered order, and the resource's
// executor reports the result. A report with an outdated number is ignored. An order that is not answered times out.
#include <cstdint>
#include <optional>
#include <string>

#include "base/error.hpp"
#include "failover/place.hpp"

namespace clus::failover {

struct Group;
struct Resource;

enum class Task : std::uint32_t {
  None = 0,  // no operation is in progress
  Start = 1,
  Stop = 2,
  Terminate = 3,  // stops the resource by force, even during a start or a stop
};

// The latest operation that was issued for a resource. It supersedes all earlier operations.
struct Order {
  std::uint32_t number = 0;
  Task task = Task::None;
  NodeNumber node = 0;
  std::int64_t deadline_ms = 0;
  bool is_open() const { return task != Task::None; }
  bool operator==(const Order&) const = default;
};

// The result of a start, stop or termination. If the online resource fails later, a second report repeats its start's
// operation number.
struct Report {
  std::uint32_t order = 0;
  Error status = Error::None;
  std::string why{};  // the cause and remedy of a failure, in sentences; may be empty
  bool operator==(const Report&) const = default;
};

// The interface for sending operations to whatever runs the resources, and receiving the results. A result can arrive
// at any time, even during send().
class Mailbox {
 public:
  virtual ~Mailbox() = default;

  // Sends the resource's new operation, `resource.order`, to its executor.
  virtual void send(const Group& group, const Resource& resource) = 0;

  // Removes and returns a report that has arrived for the resource, if there is one.
  virtual std::optional<Report> receive(const Group& group, const Resource& resource) = 0;
};

}  // namespace clus::failover
