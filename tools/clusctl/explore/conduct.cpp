#include "explore/conduct.hpp"

#include <algorithm>

#include "base/text.hpp"

namespace clusctl::explore {
namespace {

std::size_t times_done(const Trial& run, const Observation::Actions::key_type& what) {
  const auto found = run.seen.actions.find(what);
  return found == run.seen.actions.end() ? 0 : found->second.size();
}

}  // namespace

void Conduct::take(const Json& record, Observation::Actions& actions) {
  const std::string action = record.value("action", ""), object = record.value("object", "");
  if (action == "create") created_roles_.insert(clus::fold_case(object));
  if (action == "offline" && !created_roles_.contains(clus::fold_case(object)))
    actions[{Action::Offline, object}] = {"It takes role \"" + object + "\" offline."};
  const std::string clause = (action == "stop" ? "It stops the cluster service of " : "It shuts down ") + object;
  if (action == "shutdown") {
    Lines& times = actions[{Action::Shutdown, object}];
    times.push_back(clause + (times.empty() ? "." : " once more."));
  }
  if (!record.contains("roles")) return;
  for (const std::string& role : record.at("roles").get<Lines>())
    actions[{Action::Interruption, role}].push_back(clause + " while role \"" + role + "\" runs there.");
  for (const auto& node : record.at("unready").items())
    if (actions.contains({Action::Shutdown, node.key()}))
      actions[{Action::Overlap, node.key()}] = {clause + " while " + node.key() + ' ' +
                                                node.value().get<std::string>() + '.'};
}

ActionDifferences further_actions(Action action, const Trial& trial, const std::vector<Trial>& undisturbed) {
  ActionDifferences found;
  for (const auto& done : trial.seen.actions) {
    const auto does_less = [&](const Trial& each) { return times_done(each, done.first) < done.second.size(); };
    if (done.first.first == action && std::ranges::all_of(undisturbed, does_less))
      found["action " + std::to_string(static_cast<int>(action)) + ' ' + done.first.second] = done.second.back();
  }
  return found;
}

ActionDifferences omitted_shutdowns(const Trial& trial, const std::vector<Trial>& undisturbed) {
  ActionDifferences found;
  for (const auto& done : undisturbed.front().seen.actions) {
    const auto does_more = [&](const Trial& each) {
      return times_done(each, done.first) > times_done(trial, done.first);
    };
    if (done.first.first == Action::Shutdown && std::ranges::all_of(undisturbed, does_more))
      found["no shutdown of " + done.first.second] = "It omits a restart or shutdown of " + done.first.second + '.';
  }
  return found;
}

}  // namespace clusctl::explore
