#pragma once
// The command line of clusnode. Each file in this folder declares a group of subcommands, with their options and
// actions.
#include <CLI/CLI.hpp>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

struct Ranges;
struct Settings;

// Exit statuses of clusnode. Status 3, for a machine that was removed from its site, is kDismissed in life.hpp.
inline constexpr int kFailed = 1, kNoMajority = 2, kChangesFail = 4, kWrongUsage = 64;

class CommandLine {
 public:
  using Action = std::function<int(const Files&)>;  // runs a subcommand; returns the exit status or throws

  explicit CommandLine(CLI::App& app) : app_(app) {}

  // Registers a subcommand, and returns it so that the caller can add options.
  CLI::App& add(const std::string& name, const std::string& description, Action action) {
    actions_[name] = std::move(action);
    return *app_.add_subcommand(name, description);
  }

  int perform(const std::string& name, const Files& files) const { return actions_.at(name)(files); }

 private:
  CLI::App& app_;
  std::map<std::string, Action> actions_;
};

void declare_enrolment(CommandLine& line);
void declare_recovery(CommandLine& line);
void declare_status(CommandLine& line);
void declare_access(CommandLine& line);
void declare_permissions(CommandLine& line);
void declare_daemon(CommandLine& line);
void declare_runner(CommandLine& line);

// Declares the options that describe this machine, for init, join and restore.
void declare_machine(CLI::App& command, Settings& settings, bool& in_foreground);
void declare_voters(CLI::App& command, Settings& settings, const std::string& by_default);
void declare_ranges(CLI::App& command, Ranges& ranges);

void declare_yes(CLI::App& command, bool& is_confirmed);  // declares --yes, for the commands that stop a voter

// Starts the daemon and the resource runner after init, join, restore or recover, and returns the exit status. With
// `in_foreground`, returns only when the daemon exits.
int serve(const Files& files, bool in_foreground);

// Starts the runner, the process that runs resources, if this machine has an allowlist. First waits up to 10 seconds
// for an etcd majority.
void add_runner(const Files& files);

}  // namespace clus::node
