#include "changes.hpp"

#include <algorithm>
#include <cstdlib>
#include <mutex>
#include <set>
#include <string_view>

#include "clusters.hpp"
#include "code_names.h"
#include "command.hpp"
#include "details.hpp"
#include "explanations.hpp"
#include "failure.hpp"
#include "forming.hpp"
#include "messages.hpp"
#include "model/catalog/names.hpp"
#include "tasks/waiting.hpp"
#include "text.hpp"
extern "C" {
#include "error_text.h"
}

namespace clusctl::ui {
namespace {

// The clusctl commands that the web UI may run concurrently. They are safe to expose: none accesses a user's file or
// starts a program, except the resources that a real machine's allowlist permits.
constexpr std::string_view kCommandsOfPage[] = {
    "node pause",    "node resume",     "group create",    "group online",     "group offline",
    "group move",    "resource create", "resource online", "resource offline", "resource restart",
    "resource fail", "fault add",       "fault clear"};

// Further commands that the web UI may run, but only one at a time. Injected faults cannot delay these commands.
constexpr std::string_view kCommandsInTurn[] = {"node down",      "node up",       "quorum cut",
                                                "quorum restore", "cluster split", "cluster heal"};

struct Goal {
  std::string_view state;
  DWORD number;
};
// CLUSAPI_GOAL_MOVED needs the handle that began the move, so wait until the group has settled instead.
constexpr Goal kGoals[] = {{"online", CLUSAPI_GOAL_ONLINE},
                           {"offline", CLUSAPI_GOAL_OFFLINE},
                           {"drained", CLUSAPI_GOAL_DRAINED},
                           {"moved", CLUSAPI_GOAL_SETTLED}};

std::mutex incomplete_mutex;
std::set<std::string> incomplete_ids;  // of the clusters that remove_for_page() may destroy

std::string id_of_cluster(const std::string& name) {
  const Json stored = stored_cluster(name);
  return stored.is_null() ? std::string() : stored.at("id").get<std::string>();
}

Json reply_with(const CollectedWarnings& warnings) {
  return warnings.texts().empty() ? Json::object() : Json::object({{"warnings", warnings.texts()}});
}

void warn_of_move(const Handle& group, const std::string& from, const std::string& to) {
  if (!to.empty()) {
    warn_if_elsewhere(group, to);
  } else if (same_name(clus::client::group_state(group.group()).second, from)) {
    const auto last = explanation_of(group.group(), CLUSAPI_EXPLAIN_LAST_MOVE);
    warn("Group \"" + group.name() + "\" is still on " + from + '.' + (last ? ' ' + last->text : ""));
  }
  warn_if_failed(group.group());
}

Json outcome_of_failback(const Handle& cluster, const std::string& node) {
  bool has_group = false;
  for (const std::string& name : cluster.list(CLUSTER_ENUM_GROUP)) {
    const Handle group = open_group(cluster.cluster(), name);
    if (!tasks::has_reached(group, CLUSAPI_GOAL_SETTLED)) return Json::object({{"pending", true}});
    has_group = has_group || same_name(clus::client::group_state(group.group()).second, node);
  }
  const CollectedWarnings warnings;
  if (!has_group) warn("No group has returned to " + node + '.');
  return reply_with(warnings);
}

bool is_among(const auto& all, const std::string& words) {
  return std::find(std::begin(all), std::end(all), words) != std::end(all);
}

bool takes_option(const Command& command, const std::string& name) {
  return name != "--wait" && std::any_of(command.options.begin(), command.options.end(),
                                         [&](const Option& each) { return each.name == name; });
}

Json text_of_status(DWORD status) {
  if (status == ERROR_SUCCESS) return nullptr;
  char* const text = describe_status(status);
  Json told = text;
  std::free(text);
  return told;
}

BOOL WINAPI report_phase(PVOID reporter, CLUSTER_SETUP_PHASE phase, CLUSTER_SETUP_PHASE_TYPE type,
                         CLUSTER_SETUP_PHASE_SEVERITY severity, DWORD percent, PCWSTR object, DWORD status) {
  const char* const name = name_of_phase(phase);
  (*static_cast<Reporter*>(reporter))({{"phase", name ? name : std::to_string(phase)},
                                       {"type", type},
                                       {"severity", severity},
                                       {"percent", percent},
                                       {"object", narrow(object)},
                                       {"status", text_of_status(status)}});
  return TRUE;  // never cancel the creation, even if the browser has disconnected
}

}  // namespace

Json run_for_page(const std::string& cluster, const std::string& command, std::vector<std::string> words,
                  const Json& options) {
  const bool takes_turns = is_among(kCommandsInTurn, command);
  if (!takes_turns && !is_among(kCommandsOfPage, command))
    throw WrongUsage{"The page cannot run \"" + command + "\". Run it with clusctl.", {}};
  if (cluster.empty()) throw WrongUsage{"The page names no cluster. Try again.", {}};
  Call call;
  call.command = find_command({command});
  call.cluster = cluster;
  call.words = std::move(words);
  for (const auto& option : options.items()) {
    if (!takes_option(*call.command, option.key()))
      throw WrongUsage{"The page cannot pass \"" + option.key() + "\" to \"" + command + "\".", {}};
    call.given.push_back({option.key(), option.value().get<std::vector<std::string>>()});
  }
  static std::mutex turns;
  std::unique_lock turn(turns, std::defer_lock);
  if (takes_turns) turn.lock();
  const CollectedWarnings warnings;
  call.command->run(call);
  return reply_with(warnings);
}

Json outcome_for_page(const std::string& cluster_name, const Json& goal) {
  if (goal.at("state") == "failed back") return outcome_of_failback(open_cluster(cluster_name), goal.at("name"));
  const auto* const wanted = std::ranges::find(kGoals, goal.at("state").get<std::string>(), &Goal::state);
  if (wanted == std::end(kGoals)) throw WrongUsage{"The page cannot wait for this state.", {}};
  const Handle cluster = open_cluster(cluster_name);
  const Handle object = open_object(cluster.cluster(), kind_called(goal.at("kind")), goal.at("name"));
  if (!tasks::has_reached(object, wanted->number)) return Json::object({{"pending", true}});
  const CollectedWarnings warnings;
  if (wanted->state == "moved") warn_of_move(object, goal.at("from"), goal.value("to", ""));
  return reply_with(warnings);
}

Json create_for_page(const NewCluster& wanted, Reporter reporter) {
  if (wanted.nodes.empty()) throw WrongUsage{"Name at least one node.", {}};
  const CollectedWarnings warnings;
  const FormedCluster formed = form_with_reports(wanted, report_phase, &reporter);
  const std::string name = clus::model::label_of_cluster(wanted.name);
  if (!formed.warning.empty()) warn(formed.warning);
  Json result{{"created", name}};
  if (!warnings.texts().empty()) result["warning"] = joined(warnings.texts(), " ");
  if (!formed.is_incomplete) return result;
  result["incomplete"] = true;
  const std::string id = id_of_cluster(name);
  const std::lock_guard lock(incomplete_mutex);
  if (!id.empty()) incomplete_ids.insert(id);
  return result;
}

void remove_for_page(const std::string& cluster) {
  const std::string id = id_of_cluster(cluster);
  if (const std::lock_guard lock(incomplete_mutex); !incomplete_ids.contains(id))
    throw WrongUsage{"The page removes only a cluster that it has left incomplete. Use clusctl cluster destroy.", {}};
  Call call;
  call.command = find_command({"cluster destroy"});
  call.words = {cluster};
  call.command->run(call);
}

}  // namespace clusctl::ui
