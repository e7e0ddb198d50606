#pragma once
// How a simulated node stops, shuts down and starts. Each function belongs in one transaction over its cluster, and
// stores what has to follow as a timer that any reader applies. So an operation is whole even if its caller dies, as
// the caller of a reboot does who runs on that node.
//
//               shut down             drained, or               restart: after                after
//   Up  ----->  Up, and draining ---> ShutdownTimeout... ---> Off  -- kReboot_ms -->  starting -- kServiceStart_ms --> Up
//
// The times and the drain apply only if power_takes_time(). Otherwise the roles are lost with the node, and it is due
// back a millisecond later, so that observers still see it leave.
//
// A reboot triggers two function faults. That of Boot keeps the computer off, and that of StartService keeps its service
// stopped. A delay lengthens the step instead. Nothing tries again after an error.
#include <cstdint>
#include <string>

#include "faults/fault.hpp"
#include "membership/facts.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline constexpr Millis kReboot_ms = 6'000, kServiceStart_ms = 2'000;

bool power_takes_time(const Context& context);

// One node within a transaction. `context` has the clock of the moment at which it acts.
class NodePower {
 public:
  NodePower(Transaction& tx, Context context, std::string cluster_id, std::uint32_t number);

  void cut_power();
  void stop_service();  // even at the cost of quorum

  // Also gives it power. A node that is split off or quarantined joins when that ends. InvalidState: it is cleared.
  Status start_service(Millis delay_ms = 0);

  // A node that is shutting down already only changes whether it restarts.
  void shut_down(bool restarts);

  // Applies the timer power::kDrainCheckAt.
  void check_drain();

  // Returns whether it is in a reboot, and has not yet tried to start its service.
  bool is_booting() const;
  void finish_boot();

 private:
  faults::Effect meet_faults_of(const char* function);
  void set_service(membership::Service service, Millis due_ms = 0);
  void go_down(bool restarts, bool takes_time);
  Record row() const { return tx_.read(key_).value_or(Record{}); }

  Transaction& tx_;
  const Context context_;
  const std::string cluster_id_, key_;
  const std::uint32_t number_;
};

}  // namespace clus::model
