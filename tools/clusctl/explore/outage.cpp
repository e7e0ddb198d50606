#include "explore/outage.hpp"

#include "config/exploration.hpp"

namespace clusctl::explore {

std::chrono::milliseconds Outage::length() const {
  constexpr std::chrono::seconds kWithoutNodes{2}, kWithoutConnection{5};
  if (!since_) return {};
  if (keeps_node_away()) return run_timeout_ / 2;
  return journal_.disturbance.contains("nodes") ? kWithoutNodes : kWithoutConnection;
}

void Outage::end_if_due() {
  if (!lasts() && !keeps_node_away()) return;
  if (std::exchange(spins_, journal_.spins) != journal_.spins || !since_) since_ = Clock::now();
  if (Clock::now() > *since_ + length()) undo();
}

void Outage::undo() {
  const Json& done = journal_.disturbance;
  if (done.is_null() || std::exchange(is_undone_, true)) return;
  std::error_code ignored;
  std::filesystem::remove(system_path(folder_.path() + clus::config::kOutageFile), ignored);
  const std::string state = done.value("folder", "");  // the cluster's state folder; a test may have deleted it
  if (!std::filesystem::exists(system_path(state), ignored)) return;
  // Runs a clusctl command on the affected cluster, and returns whether it succeeded. Uses a child process, because
  // this process may be bound to another state folder. A failure is harmless: the program may have made the repair.
  const auto run = [&](Lines words) {
    words.insert(words.begin(), {"--cluster", done.value("cluster", "")});
    const Variables variables{{"CLUSAPI_STATE_DIR", state}, {"CLUSAPI_TRACE", ""}};
    return folder_.run_clusctl(std::move(words), variables, folder_.path() + "/explore.undo") == 0;
  };
  // Clear the injected faults, and then restart the failed nodes. Skip the restart if a reboot fault never triggered
  // (it could still be cleared), because the program may have shut that node down on purpose.
  bool has_cleared = false;
  for (const Json& number : done.at("faults")) has_cleared = run({"fault", "clear", number.dump()});
  if (!has_cleared || !keeps_node_away())
    for (const Json& node : done.at("nodes")) run({"node", "up", "--clear-quarantine", "--", node.get<std::string>()});
}

}  // namespace clusctl::explore
