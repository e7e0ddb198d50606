#include "node/site/stored_voters.hpp"

#include <algorithm>

#include "model/ground/keys.hpp"
#include "model/state/nodes/machines.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

model::Record record_at(store::Store& copy, std::string key) {
  const std::vector<store::Kv> found = must(copy.range({.key = std::move(key)})).kvs;
  return found.empty() ? model::Record{} : model::decode(found.front().value).value_or(model::Record{});
}

}  // namespace

model::SiteVoters stored_voters(store::Store& copy) {
  return model::voters_in(record_at(copy, std::string(model::keys::kVoters)));
}

void store_as_down(store::Store& site, const std::string& voter) {
  for (const store::Kv& stored : must(site.range({.key = std::string(model::keys::kVoters)})).kvs) {
    model::Record row = model::decode(stored.value).value_or(model::Record{});
    model::SiteVoters voters = model::voters_in(row);
    if (!voters.is_up(voter)) return;
    voters.down.push_back(voter);
    model::put_voters(row, voters);
    must(site.txn({.guards = {{.key = stored.key, .number = stored.mod_rev}},
                   .then = {store::Put{stored.key, model::encode(row)}}}));
  }
}

bool wants_stored_voters(store::Store& copy, const Roster& roster) {
  if (!stored_voters(copy).all.empty()) return true;
  if (must(copy.range(store::below(std::string(model::keys::kShifts)))).kvs.empty()) return false;
  return std::ranges::all_of(roster.machines, [&](const Machine& each) {
    const std::string version = model::alive_in(record_at(copy, model::keys::arrived(each.name))).version;
    return !version.empty() && model::why_outdated(each.name, version).empty();
  });
}

bool are_stored_voters_behind(store::Store& copy, const Roster& roster, const std::string& self) {
  if (!wants_stored_voters(copy, roster)) return false;
  const model::SiteVoters stored = stored_voters(copy);
  return !std::ranges::equal(stored.all, roster.voters(), {}, {}, &Machine::name) ||
         stored.has(self) != stored.is_up(self);
}

}  // namespace clus::node
