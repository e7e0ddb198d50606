#pragma once
// Finds a cluster's problems for `clusctl health`, `clusnode status` and the daemon's metrics, without changing
// anything. See docs/operations/monitoring.md.
#include <cstddef>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

// The severity of a finding. The values are the exit codes of a Nagios plug-in. Critical means that a service is
// unavailable to clients, or that its data is at risk.
enum class Urgency { Ok = 0, Warning = 1, Critical = 2 };
const char* name_of(Urgency urgency);  // returns "OK", "WARNING" or "CRITICAL"

struct HealthFinding {
  Urgency urgency = Urgency::Warning;
  std::string kind{};    // a machine-readable category, such as "quorum"
  std::string object{};  // the name of the affected node, role, resource or other object
  std::string text{};    // the message for the operator, in whole sentences
};

struct Health {
  std::string cluster{};                  // the cluster's name
  std::vector<HealthFinding> findings{};  // the most urgent first
  std::size_t nodes = 0, nodes_up = 0;
  std::size_t roles = 0, roles_online = 0;  // groups that should be online, and how many of them serve clients

  Urgency urgency() const { return findings.empty() ? Urgency::Ok : findings.front().urgency; }
};

Result<Health> read_health(Context context, const std::string& cluster_id);

}  // namespace clus::model
