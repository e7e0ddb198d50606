#include "model/state/groups/group_simulation.hpp"

#include <map>
#include <vector>

#include "base/text.hpp"
#include "model/catalog/plan.hpp"
#include "model/ground/keys.hpp"
#include "model/state/faults/stored_faults.hpp"

namespace clus::model {
namespace {

constexpr char kPace[] = "Pace";  // start duration in the upper 32 bits, stop duration in the lower, in ms
constexpr char kScenario[] = "Scenario";
constexpr char kInstant[] = "Instant";
constexpr int kHalf_bits = 32;

}  // namespace

bool has_simulation(const Record& group_row) { return group_row.find(kPace) != nullptr; }

std::optional<faults::Simulation> simulation_in(const Record& group_row) {
  if (!has_simulation(group_row)) return std::nullopt;
  const std::uint64_t pace = group_row.big(kPace);
  faults::Simulation simulation{static_cast<Millis>(pace >> kHalf_bits), static_cast<std::uint32_t>(pace)};
  simulation.is_instant = group_row.find(kInstant) != nullptr;
  const Value* const stored = group_row.find(kScenario);
  if (const auto scenario = stored ? decode(stored->data) : std::nullopt) simulation.scenario = faults_in(*scenario);
  return simulation;
}

faults::Simulation simulation_for(Transaction& tx, const std::string& cluster_id, const std::string& group_id,
                                  const faults::Simulation& configured) {
  faults::Simulation simulation{configured.start_ms, configured.stop_ms};
  simulation.is_instant = configured.is_instant;
  const auto group = configured.scenario.empty() ? std::nullopt : tx.read(keys::reg_group(cluster_id, group_id));
  if (!group) return simulation;
  std::map<std::string, std::vector<faults::Fault>> by_name;
  for (const faults::Fault& fault : configured.scenario) by_name[fold_case(fault.name)].push_back(fault);
  for (const std::string& id : group->list("Contains")) {
    const Record resource = tx.read(keys::reg_resource(cluster_id, id)).value_or(Record{});
    const auto own = by_name.find(fold_case(resource.text("Name")));
    if (own == by_name.end()) continue;
    for (const faults::Fault& fault : own->second) simulation.scenario.emplace_back(fault).id = id;
  }
  for (const faults::Fault& fault : by_name[std::string(faults::kEvery)]) simulation.scenario.push_back(fault);
  return simulation;
}

void put_simulation(Record& group_row, const faults::Simulation& simulation) {
  group_row.set_big(kPace, static_cast<std::uint64_t>(simulation.start_ms) << kHalf_bits |
                               static_cast<std::uint32_t>(simulation.stop_ms));
  if (simulation.is_instant)
    group_row.set_number(kInstant, 1);
  else
    group_row.remove(kInstant);
  if (simulation.scenario.empty())
    group_row.remove(kScenario);
  else
    group_row.set(kScenario, ValueType::Binary, encode(record_of(simulation.scenario)));
}

}  // namespace clus::model
