#pragma once
// What a daemon knows of its site, and how it finds out more. Threads: any.
#include <map>
#include <mutex>

#include "net/kept_connections.hpp"
#include "node/host/settings.hpp"
#include "node/site/diagnosis.hpp"
#include "node/site/room.hpp"
#include "node/site/site_clock.hpp"
#include "node/site/status.hpp"
#include "store/copy/replica.hpp"

namespace clus::node {

// Returns the name of the cluster of which a machine is a node; empty: none, or the store does not say.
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

  Settings settings();  // with the roster of the copy when that is current, else with the last one
  void see_term(const std::string& term);
  Report report();
  std::string keeper();  // its machine; empty: none is known

  // Asks all daemons and members at once, and notes who is missing and what room they have. It takes a second when one of
  // them does not answer.
  SiteStatus look_around(net::KeptConnections* kept, std::vector<std::optional<Report>>* told_by_each = nullptr);

  // The same over new connections, after it has tried a change. Without a majority that may take as long as a call of
  // a program.
  SiteStatus status();

 private:
  std::optional<Report> report_of(const Machine& machine, const Settings& known, net::KeptConnections* kept);
  bool is_current() { return static_cast<bool>(replica_.wait(0, 0)); }
  std::string version_of(const Machine& machine);  // as in MachineStatus

  Result<RunnerFacts> runner_facts(const std::string& machine, const std::optional<Report>& report);
  std::vector<std::string> troubles(const Settings& known);
  bool awaits_voters();
  std::string copy_fault();  // empty: none

  const Files files_;
  const SiteClock& clock_;
  const Millis started_ms_ = clock_.now();
  const Tls tls_;
  store::Replica& replica_;
  store::Store& copy_;
  Room& room_;
  std::mutex mutex_;  // of what follows
  Settings settings_;
  std::string term_;
  Millis term_since_ms_ = started_ms_;
  std::map<std::string, Millis> missed_since_ms_;  // by the id of the machine
};

}  // namespace clus::node
