#pragma once
// A site as one of its machines sees it: what `clusnode status` shows.
#include <string>
#include <vector>

#include "node/host/files.hpp"
#include "node/site/capacity.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

// What daemons answer in JSON, beside the requests of programs.
inline constexpr char kStatusTarget[] = "/v1/status";  // SiteStatus
inline constexpr char kReportTarget[] = "/v1/report";  // Report
inline constexpr char kRosterTarget[] = "/v1/roster";  // Roster

// What a daemon knows without asking anybody.
struct Report {
  std::string id{};  // of its machine
  Millis started_ms = 0;
  bool serves = false;  // its copy is current
  store::Revision revision = 0;
  std::string term{};  // of the leader that it knows; empty: none
  Millis term_since_ms = 0;
  Millis time_ms = 0, utc_offset_ms = 0;  // of the site; 0: not known yet
  bool is_alive = false;                  // its copy has its alive key
  Capacity demand{.bytes = 0};            // see Room; no bytes: none
  std::vector<std::string> troubles{};    // of its machine, each with its remedy
  std::string runner{};        // "wanted" if root's file is there, or else "none"; empty: the daemon knows no runners
  bool awaits_voters = false;  // the keeper has yet to store a change of the voters
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Report, id, started_ms, serves, revision, term, term_since_ms, time_ms,
                                                utc_offset_ms, is_alive, demand, troubles, runner, awaits_voters)

struct MachineStatus {
  std::string name{}, address{};
  bool votes = false;
  std::string member{};  // "leader", "follower", "no leader" or "down"; "none" without a vote
  std::string daemon{};  // "up", "waiting" for a majority, or "down"
  Millis since_ms = 0;   // when the daemon started, or was first missed
  Millis joined_ms = 0;
  store::Revision revision = 0;
  std::string cluster{};                // of which it is a node; empty: none, or not known
  std::string version{};                // in its alive key; empty: it has none, or that is not known
  std::vector<std::string> troubles{};  // why it is down or in danger, each with its remedy
  std::string runner{};                 // its shift is "open" or "closed"; "none" without a runner; empty: not known
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(MachineStatus, name, address, votes, member, daemon, since_ms,
                                                joined_ms, revision, cluster, version, troubles, runner)

// One of model/health.hpp.
struct ClusterFinding {
  std::string cluster{}, status{}, kind{}, object{}, text{};
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(ClusterFinding, cluster, status, kind, object, text)

struct SiteStatus {
  std::string site{}, seen_from{};
  bool majority = false;
  std::string leader{};  // empty: there is none
  Millis since_ms = 0;   // when that began
  std::vector<MachineStatus> machines{};
  std::string keeper{};                           // empty: there is none, or it is not known
  std::int64_t state_bytes = 0, limit_bytes = 0;  // 0: not known
  std::vector<std::string> obstacles{};           // why changes from this machine fail although there is a majority
  std::vector<ClusterFinding> findings{};         // of the clusters whose nodes are machines
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(SiteStatus, site, seen_from, majority, leader, since_ms, machines,
                                                keeper, state_bytes, limit_bytes, obstacles, findings)

// Asks the daemon of this machine. Throws a Refusal.
SiteStatus ask_status(const Files& files);

std::string status_text(const SiteStatus& status);
std::string time_text(Millis time_ms);  // in UTC

}  // namespace clus::node
