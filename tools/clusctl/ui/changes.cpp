#include "changes.hpp"

#include <algorithm>
#include <cstdlib>
#include <mutex>
#include <string_view>

#include "code_names.h"
#include "command.hpp"
#include "failure.hpp"
#include "forming.hpp"
#include "model/names.hpp"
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

void run_for_page(const std::string& cluster, const std::string& command, std::vector<std::string> words,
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
  call.command->run(call);
}

Json create_for_page(const NewCluster& wanted, Reporter reporter) {
  const FormedCluster formed = form_with_reports(wanted, report_phase, &reporter);
  Json result{{"created", clus::model::label_of_cluster(wanted.name)}};
  if (!formed.warning.empty()) result["warning"] = formed.warning;
  return result;
}

}  // namespace clusctl::ui
