#include "node/site/survey.hpp"

#include <algorithm>
#include <future>

#include "keeper/keeper.hpp"
#include "model/ground/keys.hpp"
#include "model/state/cluster.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/objects/objects.hpp"
#include "model/top/health.hpp"
#include "node/refusal.hpp"
#include "node/site/diagnosis.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/etcd_failure.hpp"
#include "node/site/history_limiter.hpp"
#include "node/site/shift_rows.hpp"
#include "node/site/stored_voters.hpp"

namespace clus::node {
namespace {

const char* role_of(const Machine& machine, const std::optional<MemberStatus>& member) {
  if (!machine.votes) return "none";
  if (!member) return "down";
  return member->leads ? "leader" : member->has_leader ? "follower" : "no leader";
}

void offer_free_vote(SiteStatus& status, const Roster& roster) {
  if (roster.voters().size() >= roster.wanted_voters) return;
  const auto taker =
      std::ranges::find_if(status.machines, [](const auto& each) { return !each.votes && each.daemon == "up"; });
  if (taker != status.machines.end())
    taker->troubles.emplace_back(R"(A vote is free. "clusnode vote" there takes it.)");
}

// Returns a message for each etcd alarm that blocks writes.
std::vector<std::string> alarms_at(const net::Address& member) {
  std::string alarms;
  try {
    alarms = ask_json(member, "/v3/maintenance/status", nlohmann::json::object(), std::chrono::seconds(1))
                 .value("errors", nlohmann::json())
                 .dump();
  } catch (const Refusal&) {  // the status table already shows a member that does not answer
  }
  std::vector<std::string> found;
  if (alarms.find("NOSPACE") != std::string::npos)
    found.emplace_back(
        "etcd has reached its quota, and the daemons drop its history. If this persists, restart the voters with a "
        "larger ETCD_QUOTA_BACKEND_BYTES.");
  if (alarms.find("CORRUPT") != std::string::npos)
    found.emplace_back(
        "etcd has found that the data of its members differ. Recreate the site with \"clusnode restore\".");
  return found;
}

// Returns the health findings of all clusters whose nodes are the site's machines. Ignores read errors, because the
// rest of the status explains them.
std::vector<ClusterFinding> findings_in(store::Store& copy, const Clock& clock) {
  SystemRandom random;
  const model::Context context{copy, random, clock};
  std::vector<ClusterFinding> found;
  const auto ids = model::list_clusters(context, model::Clusters::OfMachines);
  if (!ids) return found;
  for (const std::string& id : *ids) {
    const auto health = model::read_health(context, id);
    if (!health) continue;
    for (const model::HealthFinding& each : health->findings)
      found.push_back({health->cluster, model::name_of(each.urgency), each.kind, each.object, each.text});
  }
  return found;
}

}  // namespace

std::string cluster_of(store::Store& store, const std::string& machine) {
  SystemRandom random;
  const SystemClock clock{};
  const model::Context context{store, random, clock};
  const auto id = model::local_cluster(context, machine);
  const auto view = id ? model::read_view(context, *id) : id.error();
  return view && view->of_machines ? view->name : std::string();
}

std::string Survey::keeper() {
  const auto term = is_current() ? keeper::read_term(copy_) : Error::Unavailable;
  return term ? keeper::machine_of(*term) : std::string();
}

std::string Survey::version_of(const Machine& machine) {
  SystemRandom random;
  const auto found = is_current() ? model::find_presence({copy_, random, clock_}, machine.name) : Error::Unavailable;
  return found && found->alive && found->alive->machine_id == machine.id ? found->alive->version : std::string();
}

Settings Survey::settings() {
  const std::lock_guard lock(mutex_);
  if (auto roster = is_current() ? read_roster(copy_) : Error::Unavailable) settings_.roster = *std::move(roster);
  return settings_;
}

void Survey::see_term(const std::string& term) {
  const std::lock_guard lock(mutex_);
  if (std::exchange(term_, term) != term) term_since_ms_ = clock_.now();
}

std::string Survey::copy_fault() {
  const Error fault = replica_.fault();
  if (fault == Error::None) return {};
  return "The local replica in " + files_.copy().string() +
         " cannot be written, so programs on the machine get RPC_S_SERVER_UNAVAILABLE" +
         (fault == Error::DiskFull ? ": its file system is full. Free some space there, or enlarge it."
                                   : ". The log says why: " + files_.log().string());
}

std::vector<std::string> Survey::troubles(const Settings& known) {
  const Machine* const self = known.roster.find(known.self.name);
  const bool votes = self != nullptr && self->votes;
  std::vector<std::string> found = {copy_fault(), votes ? member_trouble(files_) : std::string()};
  std::erase(found, std::string());
  return found.empty() ? room_.shortages(votes) : found;
}

Report Survey::report() {
  const std::lock_guard lock(mutex_);
  const bool is_alive = !version_of(settings_.self).empty();
  return {.id = settings_.self.id,
          .started_ms = started_ms_,
          .serves = is_current(),
          .revision = replica_.revision(),
          .term = term_,
          .term_since_ms = term_since_ms_,
          .time_ms = clock_.is_set() ? clock_.now() : 0,
          .utc_offset_ms = clock_.utc_offset(),
          .is_alive = is_alive,
          .demand = room_.demand().value_or(Report().demand),
          .troubles = troubles(settings_),
          .runner = wants_runner(files_) ? "wanted" : "none",
          .awaits_voters = awaits_voters()};
}

bool Survey::awaits_voters() {
  try {
    return is_current() && are_stored_voters_behind(copy_, must(read_roster(copy_)), settings_.self.name);
  } catch (const Refusal&) {
    return false;
  }
}

std::optional<Report> Survey::report_of(const Machine& machine, const Settings& known, net::KeptConnections* kept) {
  if (machine.id == known.self.id) return report();
  try {
    Report found = ask_json(known.address_of(machine, machine.port, tls_), kReportTarget, nlohmann::json::object(),
                            std::chrono::seconds(1), kept);
    if (found.id == machine.id) return found;
  } catch (const std::exception&) {  // a missing report marks the daemon as down
  }
  return std::nullopt;
}

Result<RunnerFacts> Survey::runner_facts(const std::string& machine, const std::optional<Report>& report) {
  constexpr Millis kStart_ms = 10'000;
  if (!is_current()) return Error::Unavailable;
  RunnerFacts facts{.report = report, .is_starting = report && std::abs(clock_.now() - report->started_ms) < kStart_ms};
  const auto read = [&](model::Transaction& tx) {
    facts.shift = model::shift_of(tx, machine);
    const auto host = tx.read(model::keys::host(machine));
    facts.is_real_node =
        host && host->number(model::value::kEvicted) == 0 && model::is_real(tx, host->text(model::value::kCluster));
    return Status();
  };
  SystemRandom random;
  if (const Status done = model::inspect({copy_, random, clock_}, {}, read); !done) return done.error();
  return facts;
}

SiteStatus Survey::status() {
  Status tried = propose_nothing(replica_.origin());
  // Retry the test write if its response was lost, as the client library would.
  for (int again = 0; again < 2 && tried.error() == Error::OutcomeUnknown; ++again)
    tried = propose_nothing(replica_.origin());
  const std::string why_not = tried ? std::string() : in_words(tried.error());
  std::vector<std::optional<Report>> reports;
  SiteStatus status = look_around(nullptr, &reports);
  // A leader proves a majority even if this machine's write could not reach it.
  status.majority = tried.error() != Error::Unavailable || !status.leader.empty();
  for (MachineStatus& each : status.machines) each.troubles = diagnose(each, status.majority);
  if (!status.majority) return status;

  for (std::size_t i = 0; i < reports.size(); ++i) {
    MachineStatus& each = status.machines[i];
    const auto facts = runner_facts(each.name, reports[i]);
    if (!facts) break;
    each.runner = runner_state(*facts);
    if (std::string trouble = runner_trouble(*facts); !trouble.empty()) each.troubles.push_back(std::move(trouble));
  }
  const Settings known = settings();
  offer_free_vote(status, known.roster);
  for (const MachineStatus& each : status.machines) {
    const Machine* const machine = known.roster.find(each.name);
    if (machine == nullptr || (each.member != "leader" && each.member != "follower")) continue;
    status.obstacles = alarms_at(known.address_of(*machine, machine->client_port(), tls_));
    break;
  }
  if (!tried) status.obstacles.push_back("A change was tried just now: " + why_not);
  if (!copy_fault().empty()) {
    status.obstacles.emplace_back("This machine has no current local replica; see below.");
  } else if (tried && !replica_.wait(0, store::kPatience_ms)) {
    status.obstacles.push_back("This machine's local replica is lagging. If this persists, read " +
                               files_.log().string());
  } else {
    const Capacity capacity = room_.of_site();
    const store::Size state = replica_.usage().state;
    status.state_bytes = state.bytes;
    status.limit_bytes = capacity.bytes;
    if (capacity.is_reached_by(state)) status.obstacles.push_back(why_full(capacity, state));
    status.findings = findings_in(copy_, clock_);
  }
  return status;
}

SiteStatus Survey::look_around(net::KeptConnections* kept, std::vector<std::optional<Report>>* told_by_each) {
  const Settings known = settings();
  const std::vector<Machine>& machines = known.roster.machines;
  std::vector<std::future<std::optional<Report>>> reports;
  std::vector<std::future<std::optional<MemberStatus>>> members;
  for (const Machine& machine : machines) {
    reports.push_back(std::async(std::launch::async, [&] { return report_of(machine, known, kept); }));
    members.push_back(std::async(std::launch::async, [&] {
      return machine.votes ? member_status(known.address_of(machine, machine.client_port(), tls_), kept) : std::nullopt;
    }));
  }

  SiteStatus status{.site = known.roster.id, .seen_from = known.self.name};
  std::string term;
  std::map<std::string, Millis> first_seen_ms;  // the earliest time at which any daemon saw each Raft term
  for (std::size_t i = 0; i < machines.size(); ++i) {
    const Machine& machine = machines[i];
    const auto told = reports[i].get();
    if (told_by_each != nullptr) told_by_each->push_back(told);
    const auto member = members[i].get();
    if (member && member->leads) {
      status.leader = machine.name;
      term = member->term;
    }
    if (told && machine.id != known.self.id)
      room_.note_demand(machine, told->demand.bytes > 0 ? std::optional(told->demand) : std::nullopt);
    const std::lock_guard lock(mutex_);
    if (told) {
      missed_since_ms_.erase(machine.id);
      Millis& first = first_seen_ms.try_emplace(told->term, told->term_since_ms).first->second;
      first = std::min(first, told->term_since_ms);
    }
    status.machines.push_back(
        {.name = machine.name,
         .address = net::text_of({machine.host, machine.port}),
         .votes = machine.votes,
         .member = role_of(machine, member),
         .daemon = told ? (told->serves ? "up" : "waiting") : "down",
         .since_ms = told ? told->started_ms : missed_since_ms_.try_emplace(machine.id, clock_.now()).first->second,
         .joined_ms = machine.joined_ms,
         .revision = told ? told->revision : 0,
         .cluster = is_current() ? cluster_of(copy_, machine.name) : std::string(),
         .version = version_of(machine),
         .troubles = told ? told->troubles : std::vector<std::string>()});
  }
  status.keeper = keeper();
  room_.keep_only(known.roster);
  status.since_ms = first_seen_ms.try_emplace(term, clock_.now()).first->second;
  return status;
}

}  // namespace clus::node
