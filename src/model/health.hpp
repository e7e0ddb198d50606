#pragma once
// What is wrong with a cluster, for `clusctl health`, `clusnode status` and the daemon's metrics. It only reads.
// docs/operations/monitoring.md
#include <cstddef>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

// The numbers are the exit codes of a monitoring plug-in. Critical: clients miss a service that should be there, or
// its data is in danger.
enum class Urgency { Ok = 0, Warning = 1, Critical = 2 };
const char* name_of(Urgency urgency);  // in capitals

struct HealthFinding {
  Urgency urgency = Urgency::Warning;
  std::string kind{};    // one word, for programs
  std::string object{};  // the name of what it is about
  std::string text{};    // whole sentences
};

struct Health {
  std::string cluster{};                  // its name
  std::vector<HealthFinding> findings{};  // the most urgent first
  std::size_t nodes = 0, nodes_up = 0;
  std::size_t roles = 0, roles_online = 0;  // groups of which something should be online, and those that serve

  Urgency urgency() const { return findings.empty() ? Urgency::Ok : findings.front().urgency; }
};

Result<Health> read_health(Context context, const std::string& cluster_id);

}  // namespace clus::model
