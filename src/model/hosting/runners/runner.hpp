#pragma once
// Whoever carries out the orders of a resource, as a transaction sees it.
//
// A transaction may be repeated, so a runner does nothing here but read and write the store. One with a process of its
// own finds its orders in the rows, and answers as assignments.hpp says. One without leaves a pledge in the row.
//
// To add a kind of runner, write its file here and name it in the list `runners` of src/model/CMakeLists.txt.
#include <memory>
#include <string>

#include "failover/world.hpp"
#include "faults/fault.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// A resource on the node where it runs, or is to.
struct Job {
  const failover::Group& group;  // may be ahead of its rows
  const failover::Resource& resource;
  const failover::Node& node;
  const faults::Simulation& simulation;
  std::int64_t now_ms = 0;
  bool meets_faults = true;
};

class Runner {
 public:
  virtual ~Runner() = default;

  // Takes the order of the resource, in the transaction that stores it.
  virtual Pledge take(const Job& job) = 0;

  // Watches a resource that is online, whenever its group is advanced. Returns what replaces the pledge.
  virtual Pledge watch(const Job& job, const Pledge& pledge) = 0;

  // Returns whether a node can get hold of the witness. Without quorum no order is given, so this alone can bring it back.
  virtual bool arbitrate(const Job&) { return false; }

  // Returns why a running resource cannot be migrated live to the node of the job. Only a failure has an effect.
  virtual failover::Report migrate(const Job&) { return {}; }
};

// Returns the runner of this name for one transaction over the cluster. An empty name means the simulation.
std::unique_ptr<Runner> make_runner(const std::string& name, Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
