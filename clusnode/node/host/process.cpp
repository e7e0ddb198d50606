#include "node/host/process.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <thread>

#include "base/descriptor.hpp"
#include "base/spawn.hpp"
#include "node/host/system_user.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

bool has_terminal() noexcept {
  return Descriptor(::open("/dev/tty", O_RDONLY | O_NONBLOCK | O_CLOEXEC)) || errno != ENXIO;
}

// Returns the program that a command runs, skipping a leading `env` with its options and variables.
const std::string& program_of(const Command& command) {
  if (command.front() != "env") return command.front();
  const auto found = std::find_if(command.begin() + 1, command.end(), [](const std::string& word) {
    return word.starts_with('/') || (!word.starts_with('-') && word.find('=') == std::string::npos);
  });
  return found == command.end() ? command.front() : *found;
}

bool is_out_of_reach(const std::string& program) noexcept {
  return program.starts_with('/') && ::access(program.c_str(), X_OK) != 0 && errno == EACCES;
}

[[noreturn]] void refuse_out_of_reach(const std::string& program, uid_t user) {
  throw Refusal(
      "The user " + name_of_user(user) + " may not run " + program +
      ": the file or a folder above it is not accessible to that user. Put it where all users can run it, such as " +
      "/usr/local/bin. Name it with --etcd, or as \"etcd\" in machine.json of a machine that has joined.");
}

std::optional<SystemUser> user_for_programs() {
  if (::geteuid() != 0 || !has_opened_system_users_file()) return std::nullopt;
  const SystemUser user = make_system_user();
  hand_over(Files().data(), user.id, user.group);
  return user;
}

pid_t require_started(const Command& command, const Spawned& child) {
  if (child.id != 0) return child.id;
  throw Refusal(program_of(command) + " cannot be started: " + std::strerror(child.failure.code) + ".");
}

// Starts a program, as `user` if one is given. Returns a failure if the program cannot be executed, and throws for any
// other failure.
Spawned spawn_as(const std::optional<SystemUser>& user, const Command& command, int output, Lifetime lifetime) {
  enum Step { Done, Entry, Reach, Directory };
  const std::string& program = program_of(command);
  const auto prepare = [&] {
    if (user && !enter(*user)) return Entry;
    if (is_out_of_reach(program)) return Reach;
    return lifetime == Lifetime::Detached && ::chdir("/") != 0 ? Directory : Done;
  };
  // The child gets its own session unless it must share this one's priority. It always gets its own process group, so
  // that Ctrl+C reaches only this process, which stops its children in order.
  const bool shares_session = lifetime == Lifetime::PartOfThisService && !has_terminal();
  const Spawned child =
      spawn_program(command, {.searches_path = true,
                              .streams = {SpawnOptions::kNullDevice, output, output},
                              .leads = shares_session ? SpawnOptions::Leads::Group : SpawnOptions::Leads::Session,
                              .ends_with_thread = lifetime != Lifetime::Detached,
                              .prepare = prepare});
  if (child.failure.step == Entry) refuse_entry(child.failure.code);
  if (child.failure.step == Reach) refuse_out_of_reach(program, user ? user->id : ::geteuid());
  if (child.failure.step != SpawnFailure::kProgram) require_started(command, child);
  return child;
}

bool ends_well(const Spawned& child) {
  int status = 0;
  return child.id != 0 && ::waitpid(child.id, &status, 0) > 0 && status == 0;
}

}  // namespace

pid_t spawn(const Command& command, int output, Lifetime lifetime) {
  const auto user = lifetime == Lifetime::Detached ? std::nullopt : user_for_programs();
  return require_started(command, spawn_as(user, command, output, lifetime));
}

bool succeeds(const Command& command, int output) {
  return ends_well(spawn_as(user_for_programs(), command, output, Lifetime::EndsWithThisThread));
}

bool succeeds_as_caller(const Command& command, int output) {
  return ends_well(spawn_as(std::nullopt, command, output, Lifetime::EndsWithThisThread));
}

Command own_command(const Files& files, Command arguments) {
  arguments.insert(arguments.begin(), read_symlink(Path("/proc/self/exe")));
  arguments.insert(arguments.end(), {"--root", files.root});
  return arguments;
}

pid_t spawn_as_caller(const Command& command, int output) {
  return require_started(command, spawn_as(std::nullopt, command, output, Lifetime::EndsWithThisThread));
}

void require_reach(const std::string& program) {
  if (is_out_of_reach(program)) refuse_out_of_reach(program, ::geteuid());
}

bool soon(std::chrono::milliseconds limit, const std::function<bool()>& condition) {
  using namespace std::chrono;
  for (const auto last = steady_clock::now() + limit; !condition(); std::this_thread::sleep_for(50ms)) {
    if (steady_clock::now() >= last) return false;
  }
  return true;
}

}  // namespace clus::node
