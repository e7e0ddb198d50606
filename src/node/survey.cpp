#include "node/survey.hpp"

#include <future>

#include "node/etcd_admin.hpp"

namespace clus::node {
namespace {

const char* role_of(const Machine& machine, const std::optional<MemberStatus>& member) {
  if (!machine.votes) return "none";
  if (!member) return "down";
  return member->leads ? "leader" : member->has_leader ? "follower" : "no leader";
}

}  // namespace

Settings Survey::settings() {
  const std::lock_guard lock(mutex_);
  if (auto roster = replica_.wait(0, 0) ? read_roster(copy_) : Error::Unavailable)
    settings_.roster = *std::move(roster);
  return settings_;
}

void Survey::see_term(const std::string& term) {
  const std::lock_guard lock(mutex_);
  if (std::exchange(term_, term) != term) term_since_ms_ = clock_.now();
}

Report Survey::report() {
  const std::lock_guard lock(mutex_);
  return {settings_.self.id,   started_ms_, static_cast<bool>(replica_.wait(0, 0)),
          replica_.revision(), term_,       term_since_ms_};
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
         .revision = told ? told->revision : 0});
  }
  status.majority = !status.leader.empty();  // without one a leader steps down
  status.since_ms = first_seen_ms.try_emplace(term, clock_.now()).first->second;
  return status;
}

}  // namespace clus::node
