#include "runner/processes/command.hpp"

#include <grp.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstring>
#include <tuple>

#include "base/text.hpp"
#include "runner/processes/namespaces.hpp"
#include "runner/processes/posix.hpp"
#include "runner/processes/precedence.hpp"

namespace clus::runner::processes {
namespace {

constexpr int kPrepareStep = 1, kAccountStep = 2, kDirectoryStep = 3;

void refuse_null_characters(const std::vector<std::string>& texts) {
  for (const std::string& text : texts)
    if (text.find('\0') != std::string::npos)
      throw Failure(Error::InvalidParameter, "\"" + printable(text) + "\" has a null character. Remove it.");
}

bool become(const Account& account) {
  std::ignore = ::fchown(STDOUT_FILENO, account.user, account.group);  // so that the program can open /dev/stdout
  return ::setgroups(account.groups.size(), account.groups.data()) == 0 && ::setgid(account.group) == 0 &&
         ::setuid(account.user) == 0;
}

Error program_error(int code) {
  switch (code) {
    case ENOENT:
      return Error::FileNotFound;
    case ENOTDIR:
    case ELOOP:
      return Error::PathNotFound;
    case EACCES:
    case EPERM:
      return Error::AccessDenied;
    case ENOEXEC:
    case ELIBBAD:
      return kBadExeFormat;
    case ENAMETOOLONG:
    case E2BIG:
      return Error::PathTooLong;
    case ETXTBSY:
      return Error::Busy;
    default:
      return Error::NoSystemResources;
  }
}

}  // namespace

pid_t launch(const Command& command, const Streams& streams) {
  if (command.arguments.empty()) throw Failure(Error::InvalidParameter, "The command is empty. Name a program.");
  refuse_null_characters(command.arguments);
  refuse_null_characters(command.environment);
  const auto prepare = [&] {
    ::umask(022);
    if (command.prepare && !command.prepare()) return kPrepareStep;
    if (command.account) {
      drop_precedence();
      if (!become(*command.account)) return kAccountStep;
    }
    return ::chdir(command.directory.c_str()) == 0 ? 0 : kDirectoryStep;
  };
  const Spawned child = spawn_program(command.arguments, {.environment = command.environment,
                                                          .streams = {streams.input, streams.output, streams.output},
                                                          .leads = SpawnOptions::Leads::Session,
                                                          .control_group = command.control_group,
                                                          .prepare = prepare,
                                                          .report = streams.report});
  if (child.id == 0) throw explain(command, child.failure);
  return child.id;
}

Failure explain(const Command& command, const SpawnFailure& mishap) {
  const std::string program = printable(command.arguments.at(0)), cause = ": " + errno_text(mishap.code) + ". ";
  const std::string user = command.account ? command.account->name : "root";
  switch (mishap.step) {
    default:
      break;
    case SpawnFailure::kControlGroup:
      return {Error::NotSupported,
              program + " cannot enter its cgroup" + cause + "Let the runner manage the cgroups below its own."};
    case kPrepareStep:
      // The `prepare` hook failed. With an account, the command is an agent's action, whose hook records it. Any other
      // hook sets up namespaces or a guard process.
      if (command.account)
        return {Error::NoSystemResources, "The runner cannot record the action of " + program + cause +
                                              "Check the machine's memory, and that /run is writable."};
      return refused_namespaces("mount /proc", mishap.code);
    case kAccountStep:
      return {Error::AccessDenied,
              "The runner cannot become the user " + user + cause + "Run it as root, with all capabilities."};
    case kDirectoryStep:
      return {mishap.code == EACCES ? Error::AccessDenied : kBadDirectory,
              "The directory " + printable(command.directory) + " cannot be entered" + cause +
                  "Create it on this machine, and let the user " + user + " enter it."};
    case SpawnFailure::kProgram:
      return {program_error(mishap.code), program + " cannot be run" + cause +
                                              "Install it on this machine as a program that the user " + user +
                                              " may run. A script needs a first line with #! and its interpreter."};
  }
  return {Error::NoSystemResources, "Cannot create a process for " + program + cause +
                                        "Check the machine's memory, and the runner's limits of tasks and files."};
}

std::string ending_text(bool by_signal, int number) {
  if (!by_signal) return "ended with status " + std::to_string(number);
  const char* const name = ::sigabbrev_np(number);
  return "was killed by signal " + std::to_string(number) + (name ? std::string(" (SIG") + name + ')' : "");
}

}  // namespace clus::runner::processes
