#include "node/daemon/voter_watch.hpp"

#include <algorithm>
#include <future>

#include "base/contains.hpp"
#include "base/log.hpp"
#include "base/text.hpp"
#include "keeper/keeper.hpp"
#include "model/ground/keys.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/member.hpp"
#include "node/site/stored_voters.hpp"

namespace clus::node {
namespace {

void log_changes(const model::SiteVoters& before, const model::SiteVoters& now) {
  for (const std::string& voter : now.all) {
    if (before.is_up(voter) && !now.is_up(voter)) log::warning("The voter " + voter + " is down.");
    if (before.has(voter) && !before.is_up(voter) && now.is_up(voter)) log::info("The voter " + voter + " is up.");
  }
}

}  // namespace

void VoterWatch::round() {
  const Settings settings = survey_.settings();
  if (!same_folded(survey_.keeper(), settings.self.name) || !wants_stored_voters(copy_, settings.roster)) {
    applied_.clear();
    return silent_since_.clear();
  }
  const std::string term = must(keeper::read_term(copy_));
  if (!same_folded(keeper::machine_of(term), settings.self.name)) return;
  const model::SiteVoters stored = stored_voters(copy_);
  const model::SiteVoters found = probe(settings, stored);
  if (found == stored) return;
  model::Record row;
  model::put_voters(row, found);
  const store::Guard is_keeper{.key = keeper::kKeeperKey, .target = store::Guard::Target::Value, .value = term};
  const store::Put put{std::string(model::keys::kVoters), model::encode(row)};
  if (must(origin_.txn({.guards = {is_keeper}, .then = {put}})).succeeded) log_changes(stored, found);
}

// Polls the etcd members, and returns the voters and which of them are down. If any member fails, takes the voters from
// etcd's own list, because the site's machine list differs while a machine gains or loses its vote.
model::SiteVoters VoterWatch::probe(const Settings& settings, const model::SiteVoters& stored) {
  const std::vector<Machine> machines = settings.roster.voters();
  const auto address_of = [&](const Machine& each) { return settings.address_of(each, each.client_port(), tls_); };
  std::vector<std::future<std::optional<MemberStatus>>> asked;
  asked.reserve(machines.size());
  for (const Machine& each : machines)
    asked.push_back(std::async(std::launch::async, [&] { return member_status(address_of(each), &connections_); }));

  // Detect members with a stalled disk: they still respond, but their applied index is unchanged since the last round,
  // and behind another member's.
  const auto before = std::exchange(applied_, {});
  std::uint64_t reached = 0;
  for (const auto& [name, applied] : before) reached = std::max(reached, applied);
  const auto has_stalled = [&](const std::string& name, std::uint64_t applied) {
    const auto known = before.find(name);
    if (known == before.end()) return stored.has(name) && !stored.is_up(name);
    return applied == known->second && applied < reached;
  };
  std::vector<net::Address> working;
  for (std::size_t i = 0; i < machines.size(); ++i) {
    const auto status = asked[i].get();
    if (status) applied_[machines[i].name] = status->applied;
    if (status && status->has_leader && !status->is_learner && !has_stalled(machines[i].name, status->applied)) {
      working.push_back(address_of(machines[i]));
      silent_since_.erase(machines[i].name);
    } else {
      silent_since_.try_emplace(machines[i].name, net::Clock::now());
    }
  }
  if (working.empty()) {  // an election is under way, or this machine is cut off
    silent_since_.clear();
    return stored;
  }

  const bool all_work = working.size() == machines.size();
  const std::vector<std::string> voting = all_work ? std::vector<std::string>() : MemberList(working).voting();
  model::SiteVoters found;
  for (const Machine& each : machines) {
    if (!all_work && !contains(voting, peer_url(each))) continue;
    found.all.push_back(each.name);
    if (silent_since_.contains(each.name) && is_down(each, stored)) found.down.push_back(each.name);
  }
  if (working.size() >= found.needed()) return found;
  silent_since_.clear();  // discard the result: a majority has just answered, so this machine itself is slow
  return stored;
}

// Returns whether a silent voter counts as down: if it was down already, has been silent for 4 seconds, or has also
// lost its heartbeat key.
bool VoterWatch::is_down(const Machine& silent, const model::SiteVoters& stored) {
  constexpr std::chrono::seconds kPatience{4};
  if (stored.has(silent.name) && !stored.is_up(silent.name)) return true;
  if (net::Clock::now() - silent_since_.at(silent.name) >= kPatience) return true;
  return stored.has(silent.name) && must(copy_.range({.key = model::keys::alive(silent.name)})).kvs.empty();
}

}  // namespace clus::node
