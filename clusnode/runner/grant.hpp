#pragma once
// A grant describes what the allowlist permits one resource to run. permissions/ derives it from the resource's
// properties. Drivers see only grants, never the unchecked properties.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/health_check.hpp"
#include "runner/ip.hpp"

namespace clus::runner {

struct AddressGrant {
  Ip address{};
  Subnet subnet{};     // the subnet of the resource's cluster network
  bool probes = true;  // check first that no other host uses the address
};

struct DnsServer {
  Ip address{};
  std::uint16_t port = 53;
  std::string zone{};
  std::string key_file{};  // TSIG key for nsupdate; empty: updates are not signed
};

struct NameGrant {
  std::string label{};  // the host name without its zone: lower-case letters, digits and hyphens
  std::vector<Ip> addresses{};
  std::uint32_t ttl_s = 0;
  std::optional<DnsServer> dns{};
  std::string owner{};  // marks the name as ours in a DNS TXT record; letters, digits and hyphens
};

struct ApplicationGrant {
  std::vector<std::string> arguments{};  // the first is the program's absolute path
  std::string directory{};               // absolute path of the working directory
  std::string user{};
  std::string host_name{};  // host name that the program sees; empty: the machine's
};

struct ServiceGrant {
  std::string unit{};  // the systemd unit's name, including ".service"
  std::string parameters{};
};

struct ScriptGrant {
  std::string path{};  // absolute path of the OCF resource agent
  std::map<std::string, std::string> parameters{};
  bool was_found = false;     // a probe saw the resource running on this machine, or its stop failed here
  bool owes_stop = false;     // a stop may have begun on this machine without succeeding; see core/agent_rules.hpp
  std::string resource_id{};  // the cluster resource that runs the agent; empty if unknown
  std::string instance{};     // replaces the hash of the lock's name in OCF_RESOURCE_INSTANCE, unless empty
};

struct DllGrant {
  std::string type{};
  std::string path{};                       // absolute path of the resource DLL
  std::string cluster_id{}, resource_id{};  // empty if the grant is for the whole resource type
};

inline constexpr char kAgentLocks[] = "agent/";  // prefix of the lock names of OCF resource agents
inline constexpr char kUnitLocks[] = "unit/";    // prefix of the lock names of systemd units
inline constexpr char kApplicationLocks[] = "application/", kDllLocks[] = "dll/";

// Returns whether the lock's resource is killed with its runner even if it requires fencing, so that the next runner
// has nothing to stop.
inline bool dies_with_runner(const std::string& lock) {
  return lock.starts_with(kApplicationLocks) || lock.starts_with(kDllLocks);
}

struct Grant {
  // Name of the site-wide lock. All machines derive the same name for the same address, program or unit. The format is
  // a kind, a slash, and letters, digits and ".:@_-", so the name is safe in a file path.
  std::string lock{};
  bool lingers = false;  // requires fencing: state such as a mount may outlive the resource's processes
  std::variant<AddressGrant, NameGrant, ApplicationGrant, ServiceGrant, ScriptGrant, DllGrant> what{};
  std::optional<HealthCheck> health_check{};
  bool is_new = false;  // the resource requires fencing, and has never started on any machine
};

}  // namespace clus::runner
