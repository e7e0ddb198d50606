#pragma once
// The invariants of orders and reports. It compares the rows with what really runs, and asks src/failover nothing, so
// that a fault there cannot hide itself. Each check throws Violation.
#include <map>
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "sim/rows.hpp"
#include "sim/runners.hpp"

namespace clus::sim {

// How the world has set up a resource.
struct Blueprint {
  std::string type;
  std::vector<std::vector<std::string>> needs;  // every part, and of each part one
  bool is_restarted = true;
};

class Referee {
 public:
  Referee(World& world, const Rows& rows, const Runners& runners) : world_(world), rows_(rows), runners_(runners) {}

  void note_resource(const std::string& id, Blueprint blueprint) { blueprints_[id] = std::move(blueprint); }
  void note_fault(const faults::Fault& fault);  // that is stored now
  void forget_faults() { lasting_faults_.clear(); }

  // After a transaction.
  void check_change(const RowChange& change);

  // After a runner has begun to carry out an order.
  void check_work(const std::string& id, failover::NodeNumber node);

  // When all that was due has been done.
  void check_waits();

  // When all nodes are up, nothing fails, and nothing is left to happen.
  void check_rest();

  // Returns whether the report is neither the end of the open order nor a failure of what is online.
  bool is_late(const std::string& id, const failover::Report& report) const;

 private:
  void expect(bool holds, const std::string& id, const char* otherwise);
  const Blueprint& blueprint_of(const std::string& id) const;
  bool is_online(const std::string& id) const;
  bool is_served(const std::string& id) const;

  void check_is_known(const std::string& id);
  void check_is_alone(const std::string& id, failover::NodeNumber node);
  void check_online(const RowChange& change, const ResourceRow& row);
  void check_order(const std::string& id, const ResourceRow& row);
  void check_pledge(const std::string& id, const ResourceRow& row);
  void check_stop(const std::string& provider);
  void check_providers(failover::NodeNumber node);
  void check_rest(const std::string& id, const ResourceRow& row);

  World& world_;
  const Rows& rows_;
  const Runners& runners_;
  std::map<std::string, Blueprint> blueprints_;
  std::vector<faults::Fault> lasting_faults_;  // that fail or hang, and are never used up
};

}  // namespace clus::sim
