#include "model/state/nodes/agent_probes.hpp"

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

constexpr char kAnswerList[] = "Answers", kRunningList[] = "Running", kProbeTroubleList[] = "Troubles";
constexpr char kUnknownList[] = "Unknown", kRefusedList[] = "Refused", kOwedStopList[] = "OwedStops";

}  // namespace

std::string encode_agent_probes(const AgentProbes& probes) {
  std::vector<std::string> answers, running, troubles, unknown, refused, owed_stops;
  for (const auto& [id, probe] : probes.by_resource) {
    answers.insert(answers.end(), {id, std::to_string(probe.answers)});
    if (probe.runs) running.push_back(id);
    if (probe.is_unknown) unknown.push_back(id);
    if (probe.is_refused) refused.push_back(id);
    if (probe.owes_stop) owed_stops.push_back(id);
    if (!probe.trouble.empty()) troubles.insert(troubles.end(), {id, probe.trouble});
  }
  Record row{probes.machine, {}};
  row.set_text(value::kBoot, probes.boot);
  row.set_list(kAnswerList, answers);
  row.set_list(kRunningList, running);
  row.set_list(kProbeTroubleList, troubles);
  row.set_list(kUnknownList, unknown);
  row.set_list(kRefusedList, refused);
  row.set_list(kOwedStopList, owed_stops);
  return encode(row);
}

AgentProbes agent_probes_in(const Record& row) {
  AgentProbes probes{row.name, row.text(value::kBoot)};
  const std::vector<std::string> answers = row.list(kAnswerList), troubles = row.list(kProbeTroubleList);
  for (std::size_t i = 0; i + 1 < answers.size(); i += 2)
    probes.by_resource[answers[i]].answers = stored_number<std::int64_t>(answers[i + 1]);
  for (const std::string& id : row.list(kRunningList)) probes.by_resource[id].runs = true;
  for (const std::string& id : row.list(kUnknownList)) probes.by_resource[id].is_unknown = true;
  for (const std::string& id : row.list(kRefusedList)) probes.by_resource[id].is_refused = true;
  for (const std::string& id : row.list(kOwedStopList)) probes.by_resource[id].owes_stop = true;
  for (std::size_t i = 0; i + 1 < troubles.size(); i += 2) probes.by_resource[troubles[i]].trouble = troubles[i + 1];
  return probes;
}

Result<AgentProbes> read_agent_probes(store::Store& store, const std::string& machine) {
  const auto rows = store.range({.key = keys::agent_probes(machine)});
  if (!rows) return rows.error();
  return rows->kvs.empty() ? AgentProbes{} : agent_probes_in(decode(rows->kvs.front().value).value_or(Record{}));
}

std::vector<AgentProbes> agent_probes_of_nodes(Transaction& tx, const std::string& cluster_id) {
  std::vector<AgentProbes> all;
  for (const auto& [key, row] : tx.list(std::string(keys::kAgentProbes)))
    if (has_machine(tx, cluster_id, row.name)) all.push_back(agent_probes_in(row));
  return all;
}

Status announce_agent_probes(store::Store& store, const std::string& machine) {
  const std::string key = keys::agent_probes(machine);
  const store::Guard has_no_row{.key = key};
  return store.txn({.guards = {has_no_row}, .then = {store::Put{key, encode_agent_probes({machine})}}}).error();
}

Status forget_agent_probes(store::Store& store, const std::string& machine) {
  const std::string key = keys::agent_probes(machine);
  // Clear the results only if the machine holds no lease. With a lease, it is running again and its results are fresh.
  const store::Guard has_row{.key = key, .cmp = store::Guard::Cmp::Gt}, has_no_lease{.key = keys::pulse(machine)};
  const store::Put put{key, encode_agent_probes({machine})};
  return store.txn({.guards = {has_row, has_no_lease}, .then = {put}}).error();
}

std::string describe_stray(Transaction& tx, const std::string& machine, const AgentProbe& probe) {
  const std::string where = " running on " + machine + " outside the cluster's control";
  if (!shift_of(tx, machine).value_or(Shift{}).takes_orders())
    return (probe.runs ? "was" : "may have been") + where +
           " when that node went down. If the machine is off, confirm that as root: clusnode confirm-off " + machine;
  if (probe.trouble.empty()) return "is" + where + ". Stop it there; until then, no other node starts it.";
  const char* const reason = probe.owes_stop ? ": its stop has not succeeded. " : ": its probe fails. ";
  return (probe.runs ? "was" + where + ", and cannot be probed again. " : "may be" + where + reason) +
         "If it is stopped, you can confirm that there with \"clusnode confirm-stopped\". " + probe.trouble;
}

}  // namespace clus::model
