#pragma once
// What root's file lets a resource do. permissions/ makes a grant of a wish, and drivers see nothing but grants.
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
  Subnet subnet{};     // of the resource's network
  bool probes = true;  // whether another machine has the address
};

struct DnsServer {
  Ip address{};
  std::uint16_t port = 53;
  std::string zone{};
  std::string key_file{};  // for nsupdate; empty: updates are not signed
};

struct NameGrant {
  std::string label{};  // letters, digits and hyphens, in lower case
  std::vector<Ip> addresses{};
  std::uint32_t ttl_s = 0;
  std::optional<DnsServer> dns{};
  std::string owner{};  // for the TXT record that tells this name from a foreign one: letters, digits and hyphens
};

struct ApplicationGrant {
  std::vector<std::string> arguments{};  // the first is an absolute path
  std::string directory{};               // absolute
  std::string user{};
  std::string host_name{};  // a label; empty: that of the machine
};

struct ServiceGrant {
  std::string unit{};  // with its suffix
  std::string parameters{};
  std::optional<bool> ends_with_processes{};  // nothing: the unit's file tells, see Processes::lingers()
  bool outlasts_runner = false;               // it lingers, and the next runner must stop its dependents first
};

struct ScriptGrant {
  std::string path{};  // absolute
  std::map<std::string, std::string> parameters{};
  bool was_found = false;     // a probe has seen it running on this machine, or its stop here has failed
  bool owes_stop = false;     // a stop may have begun on this machine, and not succeeded; see core/agent_rules.hpp
  std::string resource_id{};  // empty: unknown
};

struct DllGrant {
  std::string type{};
  std::string path{};                       // absolute
  std::string cluster_id{}, resource_id{};  // empty: the grant is for the type
};

inline constexpr char kAgentLocks[] = "agent/";  // how the locks of ScriptGrants begin
inline constexpr char kUnitLocks[] = "unit/";    // and those of ServiceGrants

struct Grant {
  // The same on all machines for the same thing: a kind, a slash, and letters, digits and ".:@_-". It may stand in a path.
  std::string lock{};
  bool lingers = false;  // something of it may outlive its processes, such as a mount
  std::variant<AddressGrant, NameGrant, ApplicationGrant, ServiceGrant, ScriptGrant, DllGrant> what{};
  std::optional<HealthCheck> health_check{};
};

}  // namespace clus::runner
