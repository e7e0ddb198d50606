#include "node/site/fallback_addresses.hpp"

#include <algorithm>
#include <set>

#include "node/refusal.hpp"
#include "runner/ip.hpp"
#include "runner/permissions/json_file.hpp"

namespace clus::node {
namespace {

net::Fallbacks stored_fallbacks(const Files& files) {
  try {
    return must(runner::parse_json_file(read_file(fallbacks_file(files)).value_or("{}"))).get<net::Fallbacks>();
  } catch (const std::exception&) {  // this user may not read the file, or it is damaged and the daemon will rewrite it
    return {};
  }
}

}  // namespace

net::Fallbacks fallbacks_among(const Settings& settings, const AddressesOfMachines& addresses,
                               const net::Fallbacks& before) {
  const auto own = addresses.find(settings.self.name);
  if (own == addresses.end()) return {};
  std::map<runner::Ip, std::set<std::string>> holders;
  for (const auto& [machine, list] : addresses)
    for (const model::MachineAddress& each : list) holders[{each.address}].insert(machine);
  const auto is_near = [&](const runner::Ip& address) {
    return std::ranges::any_of(own->second, [&](const model::MachineAddress& each) {
      return runner::Subnet::of({each.address}, each.prefix).contains(address);
    });
  };

  net::Fallbacks fallbacks;
  for (const Machine& machine : settings.roster.machines) {
    const auto found = addresses.find(machine.name);
    if (found == addresses.end() || found == own) continue;
    std::set<std::string> adapters;
    std::vector<std::string> near;
    for (const model::MachineAddress& each : found->second) {
      const runner::Ip address{each.address};
      if (holders[address].size() > 1 || !is_near(address)) continue;
      adapters.insert(each.adapter);
      near.push_back(address.text());
    }
    if (adapters.size() > 1 || (!near.empty() && before.contains(machine.host)))
      fallbacks[machine.host] = std::move(near);
  }
  return fallbacks;
}

void note_fallback_addresses(const Files& files, const Settings& settings, store::Store& site) {
  AddressesOfMachines addresses;
  SystemRandom random;
  const SystemClock clock;
  const Status read = model::inspect({site, random, clock}, {}, [&](model::Transaction& tx) {
    for (const Machine& machine : settings.roster.machines)
      if (auto list = model::interfaces_of_machine(tx, machine.name)) addresses[machine.name] = *std::move(list);
    return Status();
  });
  if (!read) return;  // other components report why the store cannot be read
  const net::Fallbacks before = stored_fallbacks(files), fallbacks = fallbacks_among(settings, addresses, before);
  net::set_fallbacks(fallbacks);
  if (fallbacks != before) write_file(fallbacks_file(files), nlohmann::json(fallbacks).dump(2) + '\n', 0600);
}

bool use_fallback_addresses(const Files& files) {
  const net::Fallbacks fallbacks = stored_fallbacks(files);
  net::set_fallbacks(fallbacks);
  return !fallbacks.empty();
}

}  // namespace clus::node
