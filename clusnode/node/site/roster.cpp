#include "node/site/roster.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "net/address.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

Result<Roster> decode_roster(const std::string& text) {
  try {
    auto roster = nlohmann::json::parse(text).get<Roster>();
    if (!roster.voters().empty()) return roster;
  } catch (const nlohmann::json::exception&) {
  }
  return cause::keep(Error::DatabaseCorrupt, "The list of the site's machines is damaged.");
}

}  // namespace

bool share_address(const Machine& a, const Machine& b) { return same_folded(a.host, b.host) && a.port == b.port; }

void to_json(nlohmann::json& json, const Roster& roster) {
  json = {{"id", roster.id}, {"wanted_voters", roster.wanted_voters}, {"machines", roster.machines}};
  if (!roster.former.empty()) json["former"] = roster.former;
}

void from_json(const nlohmann::json& json, Roster& roster) {
  json.at("id").get_to(roster.id);
  json.at("wanted_voters").get_to(roster.wanted_voters);
  json.at("machines").get_to(roster.machines);
  roster.former = json.value("former", std::vector<Machine>());
}

std::string join_command(const Machine& machine) {
  return "clusnode join " +
         (machine.port == config::kDaemonPort ? machine.host : net::text_of({machine.host, machine.port}));
}

const Machine* Roster::find(const std::string& name) const {
  const auto found =
      std::find_if(machines.begin(), machines.end(), [&](const Machine& each) { return same_folded(each.name, name); });
  return found == machines.end() ? nullptr : &*found;
}

bool Roster::has(const Machine& machine) const {
  const Machine* const found = find(machine.name);
  return found != nullptr && found->id == machine.id;
}

std::vector<Machine> Roster::voters() const {
  std::vector<Machine> found = machines;
  std::erase_if(found, [](const Machine& each) { return !each.votes; });
  return found;
}

void Roster::admit(Machine machine) {
  if (has(machine)) return;
  for (const Machine& other : machines) {
    const std::string or_remove = ", or remove that machine with \"clusnode leave " + other.name + "\" on another one.";
    if (same_folded(other.name, machine.name))
      throw Refusal("The site has a machine named " + other.name + " already. Choose another --name" + or_remove);
    if (share_address(other, machine))
      throw Refusal("The machine " + other.name + " of the site has the address " + other.host +
                    " already. Choose another --address" + or_remove);
  }
  machine.votes = voters().size() < wanted_voters;
  std::erase_if(former, [&](const Machine& each) { return share_address(each, machine); });
  machines.push_back(std::move(machine));
}

void Roster::succeed(const Roster& replaced) {
  for (const auto* list : {&replaced.machines, &replaced.former}) {
    for (const Machine& each : *list) {
      const auto is_there = [&](const Machine& other) { return share_address(each, other); };
      if (std::ranges::none_of(machines, is_there) && std::ranges::none_of(former, is_there)) former.push_back(each);
    }
  }
}

void Roster::dismiss(const Machine& machine) {
  if (!has(machine)) return;
  if (machines.size() == 1)
    throw Refusal(
        machine.name +
        " is the last machine of the site. \"clusnode leave --force\" deletes the site with all its clusters.");
  if (find(machine.name)->votes && voters().size() == 1)
    throw Refusal(machine.name +
                  " is the last voter, and the other machines depend on it. Run \"clusnode vote\" on one of "
                  "them first.");
  std::erase_if(machines, [&](const Machine& each) { return each.id == machine.id; });
}

void Roster::give_vote(const Machine& machine) {
  if (!has(machine)) throw Refusal(machine.name + " was removed from the site. \"clusnode leave\" clears it.");
  if (!find(machine.name)->votes && voters().size() >= wanted_voters)
    throw Refusal("No vote is free: the site has its " + std::to_string(wanted_voters) +
                  " voters. Raise their number with --voters, run \"clusnode vote --give-up\" on one of them, or "
                  "remove a lost one with \"clusnode leave NAME\".");
  for (Machine& each : machines) each.votes = each.votes || each.id == machine.id;
}

void Roster::take_vote(const Machine& machine) {
  for (Machine& each : machines) each.votes = each.votes && each.id != machine.id;
}

Result<Roster> read_roster(store::Store& store) {
  const auto found = store.range({.key = kRosterKey});
  if (!found) return found.error();
  if (found->kvs.empty()) return cause::keep(Error::NotFound, "The site has no list of its machines.");
  return decode_roster(found->kvs.front().value);
}

Roster change_roster(store::Store& store, const std::function<void(Roster&)>& change) {
  for (;;) {
    const std::vector<store::Kv> found = must(store.range({.key = kRosterKey})).kvs;
    const Roster before = found.empty() ? Roster{} : must(decode_roster(found.front().value));
    Roster roster = before;
    change(roster);
    if (roster == before) return roster;
    const store::Guard unchanged{.key = kRosterKey, .number = found.empty() ? 0 : found.front().mod_rev};
    store::Txn txn{.guards = {unchanged}, .then = {store::Put{kRosterKey, nlohmann::json(roster).dump()}}};
    for (const Machine& each : before.machines) {
      if (!roster.has(each))
        txn.then.insert(txn.then.end(),
                        {store::Delete{model::keys::alive(each.name)}, store::Delete{model::keys::arrived(each.name)},
                         store::Delete{model::keys::interfaces(each.name)}});
    }
    auto written = store.txn(txn);
    if (written.error() != Error::OutcomeUnknown && must(std::move(written)).succeeded) return roster;
  }
}

}  // namespace clus::node
