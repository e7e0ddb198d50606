#include "runner/processes/command.hpp"

#include <grp.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstdint>
#include <cstring>
#include <tuple>

#include "base/text.hpp"
#include "runner/processes/namespaces.hpp"
#include "runner/processes/posix.hpp"
#include "runner/processes/precedence.hpp"

namespace clus::runner::processes {
namespace {

constexpr int kReport = 3;

std::vector<char*> c_strings(const std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  for (const std::string& text : texts) {
    if (text.find('\0') != std::string::npos)
      throw Failure(Error::InvalidParameter, "\"" + printable(text) + "\" has a null character. Remove it.");
    pointers.push_back(const_cast<char*>(text.c_str()));
  }
  pointers.push_back(nullptr);
  return pointers;
}

[[noreturn]] void give_up(int report, Mishap::Step step) {
  const Mishap mishap{step, errno};
  std::ignore = ::write(report, &mishap, sizeof mishap);
  ::_exit(127);
}

bool keep_only(const Streams& streams) {
  std::array sources{streams.input, streams.output, streams.output, streams.report};
  for (int& source : sources) source = ::fcntl(source, F_DUPFD, kReport + 1);  // out of each other's way
  int target = 0;
  for (const int source : sources)
    if (source < 0 || ::dup2(source, target++) < 0) return false;
  return ::fcntl(kReport, F_SETFD, FD_CLOEXEC) == 0 && ::syscall(SYS_close_range, kReport + 1, ~0U, 0) == 0;
}

void reset_signals() {
  const std::array<std::uint64_t, 8> by_default{};  // sigaction() refuses the signals that the C library uses itself
  for (int number = 1; number < NSIG; ++number)
    ::syscall(SYS_rt_sigaction, number, by_default.data(), nullptr, NSIG / 8);
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
}

bool become(const Account& account) {
  std::ignore = ::fchown(STDOUT_FILENO, account.user, account.group);  // or it could not open /dev/stdout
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
  const std::vector<char*> arguments = c_strings(command.arguments), environment = c_strings(command.environment);
  const pid_t child = ::fork();
  if (child < 0) throw explain(command, {Mishap::Step::Descriptors, errno});
  if (child > 0) return child;

  ::setsid();
  if (command.control_group >= 0 && ::write(command.control_group, "0", 1) != 1)
    give_up(streams.report, Mishap::Step::ControlGroup);
  if (!keep_only(streams)) give_up(streams.report, Mishap::Step::Descriptors);
  reset_signals();
  ::umask(022);
  if (command.prepare && !command.prepare()) give_up(kReport, Mishap::Step::Prepare);
  if (command.account) {
    drop_precedence();
    if (!become(*command.account)) give_up(kReport, Mishap::Step::Account);
  }
  if (::chdir(command.directory.c_str()) != 0) give_up(kReport, Mishap::Step::Directory);
  ::execve(arguments[0], arguments.data(), environment.data());
  give_up(kReport, Mishap::Step::Program);
}

Failure explain(const Command& command, const Mishap& mishap) {
  const std::string program = printable(command.arguments.at(0)), cause = ": " + errno_text(mishap.code) + ". ";
  const std::string user = command.account ? command.account->name : "root";
  switch (mishap.step) {
    case Mishap::Step::Descriptors:
      break;
    case Mishap::Step::ControlGroup:
      return {Error::NotSupported,
              program + " cannot enter its cgroup" + cause + "Let the runner manage the cgroups below its own."};
    case Mishap::Step::Prepare:
      return refused_namespaces("mount /proc", mishap.code);
    case Mishap::Step::Account:
      return {Error::AccessDenied,
              "The runner cannot become the user " + user + cause + "Run it as root, with all capabilities."};
    case Mishap::Step::Directory:
      return {mishap.code == EACCES ? Error::AccessDenied : kBadDirectory,
              "The directory " + printable(command.directory) + " cannot be entered" + cause +
                  "Create it on this machine, and let the user " + user + " enter it."};
    case Mishap::Step::Program:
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
