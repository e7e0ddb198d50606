#pragma once
// The interface through which a transaction hands resource operations to their executor, the "runner".
//
// A transaction may be retried, so these methods only read and write the store. A runner with its own process reads its
// operations from the rows, and replies through assignments.hpp or reports.hpp. Other runners return a scheduled result
// (Pledge).
//
// To add a kind of runner, write its file here and name it in the list `runners` of src/model/CMakeLists.txt.
#include <memory>
#include <string>

#include "failover/world.hpp"
#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"
#include "model/state/resources/order_rows.hpp"

namespace clus::model {

// The arguments of a resource operation: the resource, its group, and the node on which it runs or is to run.
struct Job {
  const failover::Group& group;  // may have changes that are not yet stored
  const failover::Resource& resource;
  const failover::Node& node;
  const faults::Simulation& simulation;
  std::int64_t now_ms = 0;
  bool meets_faults = true;
};

class Runner {
 public:
  virtual ~Runner() = default;

  // Begins the resource's new start, stop or termination, in the transaction that stores it. Returns the result and its
  // due time, if already known.
  virtual Pledge take(const Job& job) = 0;

  // Monitors an online resource whenever its group is re-evaluated. Returns its next scheduled failure or health check;
  // `pledge` is the previous one.
  virtual Pledge watch(const Job& job, const Pledge& pledge) = 0;

  // Returns whether the job's node can acquire the witness. Without quorum no operations are issued, so only this can
  // recover a failed witness.
  virtual bool arbitrate(const Job&) { return false; }

  // Returns the error with which a live migration to the job's node would fail, if any. A success has no side effects.
  virtual failover::Report migrate(const Job&) { return {}; }
};

// Creates the named executor of resource operations, for one transaction. An empty name selects the simulation.
std::unique_ptr<Runner> make_runner(const std::string& name, Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
