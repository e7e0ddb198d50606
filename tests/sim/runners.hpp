#pragma once
// A runner on each node, with its own truth of what runs there. It learns of the cluster only by its DLL resources, and
// by the loss of its node. It reads late or never, and its work fails or hangs. Its reports come late, twice or never.
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "failover/order.hpp"
#include "sim/world.hpp"

namespace clus::sim {

// All times of this world are multiples of it. So model::kHostLead_ms is shorter than a timeout, and events still coincide.
inline constexpr Millis kTick_ms = 200;

struct OpenOrder {
  std::string resource_id;
  failover::Order order;
};

// What there really is of a resource on one node.
struct Process {
  enum class Life { Gone, Starting, Running, Stopping, Broken };  // Broken: it does not work, and something is left

  Life life = Life::Gone;
  failover::Order order;           // the newest that the runner has seen
  std::uint32_t started_by = 0;    // the number of the last start that has succeeded
  bool is_ended_by_force = false;  // since it last ran

  bool is_there() const { return life != Life::Gone; }
};

class Runners {
 public:
  // Something that happens in the world of the runners.
  struct Hooks {
    std::function<std::vector<OpenOrder>()> read_orders;
    std::function<void(const std::string& resource_id, const failover::Report&)> deliver;
    std::function<void(const std::string& resource_id, failover::NodeNumber)> has_begun;  // to carry out an order
  };

  Runners(World& world, std::size_t nodes, Hooks hooks);

  // A node that is lost ends all that it ran, and its runner forgets what it has read. Reports on their way still arrive.
  void set_up(failover::NodeNumber node, bool is_up);

  // A supervisor ends what has no DLL resource any more.
  void drop(const std::string& resource_id);

  // Tells the runner that there is something to read.
  void wake(failover::NodeNumber node);

  // Breaks one of the resources that run.
  void crash();

  // From now on nothing fails or gets lost. The next health checks tell of all that is broken.
  void calm_down();

  failover::NodeNumber count() const { return static_cast<failover::NodeNumber>(machines_.size()); }
  const Process& process(const std::string& resource_id, failover::NodeNumber node) const;

 private:
  struct Machine {
    bool is_up = true;
    unsigned losses = 0;
    std::map<std::string, Process> processes;
  };

  Machine& machine(failover::NodeNumber node) { return machines_.at(node - 1); }
  Millis delay();
  void later(failover::NodeNumber node, std::function<void()> work);
  void read(failover::NodeNumber node);
  void begin(const OpenOrder& open);
  void finish(const OpenOrder& open);
  void send(const std::string& resource_id, const failover::Report& report);

  World& world_;
  const Hooks hooks_;
  std::vector<Machine> machines_;
  unsigned late_percent_, lost_percent_, doubled_percent_, failing_percent_, hanging_percent_;
};

}  // namespace clus::sim
