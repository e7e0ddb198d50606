#include "node/site/survey.hpp"

#include <future>

#include "keeper/keeper.hpp"
#include "model/state/cluster.hpp"
#include "model/state/nodes/machines.hpp"
#include "node/site/etcd_admin.hpp"

namespace clus::node {
namespace {

const char* role_of(const Machine& machine, const std::optional<MemberStatus>& member) {
  if (!machine.votes) return "none";
  if (!member) return "down";
  return member->leads ? "leader" : member->has_leader ? "follower" : "no leader";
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
          .is_alive = is_alive};
}

std::optional<Report> Survey::report_of(const Machine& machine, const Settings& known) {
  if (machine.id == known.self.id) return report();
  try {
    const Report found = ask_json(known.address_of(machine, machine.port, tls_), kReportTarget,
                                  nlohmann::json::object(), std::chrono::seconds(1));
    if (found.id == machine.id) return found;
  } catch (const std::exception&) {  // that is the finding
  }
  return std::nullopt;
}

SiteStatus Survey::status() {
  const Settings known = settings();
  const std::vector<Machine>& machines = known.roster.machines;
  std::vector<std::future<std::optional<Report>>> reports;
  std::vector<std::future<std::optional<MemberStatus>>> members;
  for (const Machine& machine : machines) {
    reports.push_back(std::async(std::launch::async, [&] { return report_of(machine, known); }));
    members.push_back(std::async(std::launch::async, [&] {
      return machine.votes ? member_status(known.address_of(machine, machine.client_port(), tls_)) : std::nullopt;
    }));
  }

  SiteStatus status{.site = known.roster.id, .seen_from = known.self.name};
  std::string term;
  std::map<std::string, Millis> first_seen_ms;  // of each term, by any daemon
  for (std::size_t i = 0; i < machines.size(); ++i) {
    const Machine& machine = machines[i];
    const auto told = reports[i].get();
    const auto member = members[i].get();
    if (member && member->leads) {
      status.leader = machine.name;
      term = member->term;
    }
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
         .version = version_of(machine)});
  }
  status.keeper = keeper();
  status.majority = !status.leader.empty();  // without one a leader steps down
  status.since_ms = first_seen_ms.try_emplace(term, clock_.now()).first->second;
  return status;
}

}  // namespace clus::node
