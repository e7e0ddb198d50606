#include "node/site/diagnosis.hpp"

#include "model/state/nodes/machines.hpp"

namespace clus::node {

std::vector<std::string> diagnose(const MachineStatus& machine, bool site_has_majority) {
  if (const std::string why = model::why_outdated(machine.name, machine.version); !why.empty()) return {why};
  if (!machine.troubles.empty()) return machine.troubles;
  const bool is_member_down = machine.member == "down", holds_alive_key = !machine.version.empty();
  if (machine.daemon == "down") {
    if (holds_alive_key)
      return {
          "It does not respond to this machine, but its heartbeat key is present. If this persists, check the network "
          "between the two."};
    if (machine.votes && !is_member_down)
      return {"Its etcd responds, but its daemon does not. Run \"clusnode status\" there."};
    return {"It does not respond. Check its power and its network, and run \"clusnode status\" there." +
            (site_has_majority ? " If it is permanently lost, run \"clusnode leave " + machine.name + "\" here." : "")};
  }
  if (machine.daemon == "waiting" && site_has_majority && !is_member_down)
    return {
        "Its local replica is out of date. If this persists, check that it reaches the voters' etcd ports, and read "
        "the log there."};
  if (is_member_down)
    return {
        "Its daemon responds, but its etcd does not. It may be starting. If not, look for a firewall, and read the log "
        "there."};
  if (machine.member == "no leader" && site_has_majority)
    return {"Its etcd does not reach the leader. If this persists, check the network between the two."};
  return {};
}

std::string runner_state(const RunnerFacts& facts) {
  if (facts.shift && facts.shift->is_open) return "open";
  return facts.shift || (facts.report && facts.report->runner == "wanted") ? "closed" : "none";
}

std::string runner_trouble(const RunnerFacts& facts) {
  if (!facts.report || !facts.report->serves) return {};
  if (runner_state(facts) == "open" || facts.is_starting) return {};
  if (facts.report->runner == "wanted")
    return "Its runner holds no lease, so it starts no resource. Those that require fencing may still run there. If "
           "this persists, run \"clusnode start\" there, and read " +
           (Files().runner_logs() / "runner.log").string() + ".";
  if (!facts.is_real_node) return {};
  return "It is a node of a real cluster, but has no runner: " + Files().permissions().string() +
         " is missing there. \"clusnode allow --addresses RANGE\" there creates it.";
}

}  // namespace clus::node
