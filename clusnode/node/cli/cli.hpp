#pragma once
// The command line of clusnode. Each file of this folder declares some commands, with their options and what they do.
#include <CLI/CLI.hpp>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

struct Ranges;
struct Settings;

// Exit statuses, beside kDismissed.
inline constexpr int kFailed = 1, kNoMajority = 2, kChangesFail = 4, kWrongUsage = 64;

class CommandLine {
 public:
  using Action = std::function<int(const Files&)>;  // returns the exit status, or throws a Refusal

  explicit CommandLine(CLI::App& app) : app_(app) {}

  // Returns the command, to which the caller adds its options.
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

// The options of the commands that bring a machine into a site, and of those that make one.
void declare_machine(CLI::App& command, Settings& settings, bool& in_foreground);
void declare_voters(CLI::App& command, Settings& settings, const std::string& by_default);
void declare_ranges(CLI::App& command, Ranges& ranges);

void declare_yes(CLI::App& command, bool& is_confirmed);  // of the commands that stop a voter

// Ends a command that has brought the machine into a site: starts the daemon and the runner, or goes on as them.
int serve(const Files& files, bool in_foreground);

// Starts the runner beside a daemon that runs, if root's file is there. It waits only a moment for a majority.
void add_runner(const Files& files);

}  // namespace clus::node
