#pragma once
// Collects a daemon's view of its site, for `clusnode status` and for other daemons. Thread-safe.
#include <map>
#include <mutex>

#include "net/kept_connections.hpp"
#include "node/host/settings.hpp"
#include "node/site/diagnosis.hpp"
#include "node/site/room.hpp"
#include "node/site/site_clock.hpp"
#include "node/site/status.hpp"
#include "replica/replica.hpp"

namespace clus::node {

// Returns the name of the cluster that a machine is a node of. Empty if there is none, or the store cannot be read.
std::string cluster_of(store::Store& store, const std::string& machine);

class Survey {
 public:
  Survey(Files files, Settings settings, Tls tls, store::Replica& replica, store::Store& copy, const SiteClock& clock,
         Room& room)
      : files_(std::move(files)),
        clock_(clock),
        tls_(std::move(tls)),
        replica_(replica),
        copy_(copy),
        room_(room),
        settings_(std::move(settings)) {}

  // Returns this machine's settings, with the list of machines from the local replica, or the last known list if the
  // replica is stale.
  Settings settings();
  void see_term(const std::string& term);
  Report report();
  std::string keeper();  // returns the elected daemon's machine; empty if unknown

  // Returns the site's status by querying all daemons and etcd members in parallel. Also records their capacity limits,
  // and since when a daemon is missing. Takes a second if any does not answer.
  SiteStatus look_around(net::KeptConnections* kept, std::vector<std::optional<Report>>* told_by_each = nullptr);

  // Returns the full status for `clusnode status`: tries a write, and then queries all machines over new connections.
  // Without a majority, that can take as long as an API call's timeout.
  SiteStatus status();

 private:
  std::optional<Report> report_of(const Machine& machine, const Settings& known, net::KeptConnections* kept);
  bool is_current() { return static_cast<bool>(replica_.wait(0, 0)); }
  // Returns the version in the machine's heartbeat key; empty if unknown.
  std::string version_of(const Machine& machine);

  Result<RunnerFacts> runner_facts(const std::string& machine, const std::optional<Report>& report);
  std::vector<std::string> troubles(const Settings& known);
  bool awaits_voters();
  std::string copy_fault();  // returns why the local replica cannot be written; empty if it can

  const Files files_;
  const SiteClock& clock_;
  const Millis started_ms_ = clock_.now();
  const Tls tls_;
  store::Replica& replica_;
  store::Store& copy_;
  Room& room_;
  std::mutex mutex_;  // guards the following fields
  Settings settings_;
  std::string term_;
  Millis term_since_ms_ = started_ms_;
  std::map<std::string, Millis> missed_since_ms_;  // when each daemon first failed to answer, by machine id
};

}  // namespace clus::node
