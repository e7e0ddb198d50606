#pragma once
// The status of a site as one of its machines sees it, which `clusnode status` prints.
#include <string>
#include <vector>

#include "node/host/files.hpp"
#include "node/site/capacity.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

inline constexpr char kStatusTarget[] = "/v1/status";  // HTTP path at which a daemon serves its SiteStatus as JSON
inline constexpr char kReportTarget[] = "/v1/report";  // HTTP path at which a daemon serves its own Report
inline constexpr char kRosterTarget[] = "/v1/roster";  // HTTP path at which a daemon serves the list of machines

// A daemon's report about itself, made without contacting another machine.
struct Report {
  std::string id{};  // the machine's id
  Millis started_ms = 0;
  bool serves = false;  // the daemon's local replica is current
  store::Revision revision = 0;
  std::string term{};  // Raft term of the etcd leader that the daemon knows; empty if none
  Millis term_since_ms = 0;
  Millis time_ms = 0, utc_offset_ms = 0;  // the site's time and time zone; time_ms is 0 until known
  bool is_alive = false;                  // the machine's heartbeat key is in its local replica
  Capacity demand{.bytes = 0};            // the size limit that this machine asks others to respect; 0 bytes if none
  std::vector<std::string> troubles{};    // the machine's problems, each with its remedy

  // "wanted" if the machine has an allowlist and so should run resources, or else "none".
  std::string runner{};
  bool awaits_voters = false;  // the elected daemon has yet to update the stored list of etcd voters
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Report, id, started_ms, serves, revision, term, term_since_ms, time_ms,
                                                utc_offset_ms, is_alive, demand, troubles, runner, awaits_voters)

struct MachineStatus {
  std::string name{}, address{};
  bool votes = false;
  std::string member{};  // etcd's state: "leader", "follower", "no leader" or "down"; "none" for a non-voter
  std::string daemon{};  // the daemon's state: "up", "waiting" for a majority, or "down"
  Millis since_ms = 0;   // when the daemon started, or first failed to answer
  Millis joined_ms = 0;
  store::Revision revision = 0;
  std::string cluster{};                // name of the cluster that the machine is a node of; empty if none or unknown
  std::string version{};                // the daemon's version, from its heartbeat key; empty if unknown
  std::vector<std::string> troubles{};  // why the machine is down or at risk, each with its remedy
  // The state of the resource runner's lease: "open" or "closed"; "none" without a runner; empty if unknown.
  std::string runner{};
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(MachineStatus, name, address, votes, member, daemon, since_ms,
                                                joined_ms, revision, cluster, version, troubles, runner)

// One finding of a cluster's health check; see model/health.hpp.
struct ClusterFinding {
  std::string cluster{}, status{}, kind{}, object{}, text{};
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(ClusterFinding, cluster, status, kind, object, text)

struct SiteStatus {
  std::string site{}, seen_from{};
  bool majority = false;
  std::string leader{};  // name of the etcd leader's machine; empty if there is none
  Millis since_ms = 0;   // when the current etcd leader's term, or the time without a leader, began
  std::vector<MachineStatus> machines{};
  std::string keeper{};  // machine of the elected daemon that marks nodes up or down; empty if none or unknown
  std::int64_t state_bytes = 0, limit_bytes = 0;  // size and quota of the site's state; 0 if unknown
  std::vector<std::string> obstacles{};           // why writes from this machine fail although there is a majority
  std::vector<ClusterFinding> findings{};         // health findings of the clusters whose nodes are machines
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(SiteStatus, site, seen_from, majority, leader, since_ms, machines,
                                                keeper, state_bytes, limit_bytes, obstacles, findings)

// Asks the local daemon for the site's status. Throws if the daemon does not answer.
SiteStatus ask_status(const Files& files);

std::string status_text(const SiteStatus& status);
std::string time_text(Millis time_ms);  // formats a time in UTC

}  // namespace clus::node
