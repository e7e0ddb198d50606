#include "model/state/nodes/agent_probes.hpp"

#include <cstdlib>

#include "base/text.hpp"
#include "model/keys.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

constexpr char kAnswerList[] = "Answers", kRunningList[] = "Running", kProbeTroubleList[] = "Troubles";

bool has_working_runner(Transaction& tx, const std::string& machine) {
  return shift_of(tx, machine).value_or(Shift{}).takes_orders();
}

}  // namespace

std::string encode_agent_probes(const AgentProbes& probes) {
  std::vector<std::string> answers, running, troubles;
  for (const auto& [id, probe] : probes.by_resource) {
    answers.insert(answers.end(), {id, std::to_string(probe.answers)});
    if (probe.runs) running.push_back(id);
    if (!probe.trouble.empty()) troubles.insert(troubles.end(), {id, probe.trouble});
  }
  Record row{probes.machine, {}};
  row.set_text(value::kBoot, probes.boot);
  row.set_list(kAnswerList, answers);
  row.set_list(kRunningList, running);
  row.set_list(kProbeTroubleList, troubles);
  return encode(row);
}

AgentProbes agent_probes_in(const Record& row) {
  AgentProbes probes{row.name, row.text(value::kBoot)};
  const std::vector<std::string> answers = row.list(kAnswerList), troubles = row.list(kProbeTroubleList);
  for (std::size_t i = 0; i + 1 < answers.size(); i += 2)
    probes.by_resource[answers[i]].answers = std::strtoll(answers[i + 1].c_str(), nullptr, 10);
  for (const std::string& id : row.list(kRunningList)) probes.by_resource[id].runs = true;
  for (std::size_t i = 0; i + 1 < troubles.size(); i += 2) probes.by_resource[troubles[i]].trouble = troubles[i + 1];
  return probes;
}

std::vector<AgentProbes> agent_probes_of_nodes(Transaction& tx, const std::string& cluster_id) {
  std::vector<AgentProbes> all;
  for (const auto& [key, row] : tx.list(std::string(keys::kAgentProbes)))
    if (has_machine(tx, cluster_id, row.name)) all.push_back(agent_probes_in(row));
  return all;
}

// Its runner may be back already, and its findings are then of the new boot.
Status forget_agent_probes(store::Store& store, const std::string& machine) {
  const std::string key = keys::agent_probes(machine);
  const store::Guard has_row{.key = key, .cmp = store::Guard::Cmp::Gt}, has_no_lease{.key = keys::pulse(machine)};
  const store::Put put{key, encode_agent_probes({machine})};
  return store.txn({.guards = {has_row, has_no_lease}, .then = {put}}).error();
}

std::string describe_stray(Transaction& tx, const std::string& machine, const AgentProbe& probe) {
  const std::string where = " on " + machine + " outside the cluster's control";
  if (!has_working_runner(tx, machine))
    return "was running" + where +
           " when that node went down. If the machine is off, confirm that as root: " + "clusnode confirm-off " +
           machine;
  if (!probe.trouble.empty()) return "was running" + where + ", and cannot be probed again. " + probe.trouble;
  return "is running" + where + ". Stop it there; until then, no other node starts it.";
}

ProbeVerdict judge_by_probes(Transaction& tx, const std::string& cluster_id, const std::string& resource_id,
                             const std::string& machine, store::Revision asked) {
  ProbeVerdict verdict;
  for (AgentProbes& other : agent_probes_of_nodes(tx, cluster_id)) {
    if (same_folded(other.machine, machine)) continue;
    const AgentProbe& probe = other.by_resource[resource_id];
    if (probe.runs) verdict.objection = "It " + describe_stray(tx, other.machine, probe);
    if (probe.answers < asked && has_working_runner(tx, other.machine)) verdict.awaited = other.machine;
  }
  return verdict;
}

}  // namespace clus::model
