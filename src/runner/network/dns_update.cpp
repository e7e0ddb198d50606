#include "runner/network/dns_update.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include <csignal>
#include <vector>

#include "runner/network/file_calls.hpp"
#include "runner/network/label.hpp"

namespace clus::runner::network {
namespace {

constexpr unsigned kNsupdateLimit_s = 30;

// The codes of Windows are 9000 and the number that the server answers.
constexpr Error kNameExists = from_win32(9006), kNoSuchRecords = from_win32(9008), kBadKey = from_win32(9017);
constexpr Error kBadPacket = from_win32(9502), kBadName = from_win32(9560);

struct Symptom {
  std::string_view words;  // of nsupdate
  Error status;
  const char* remedy;
};

constexpr char kCheckKey[] = "Check that the key file has a key which the server knows.";
constexpr char kCheckZone[] = "Check that the server is the primary one of the zone.";
constexpr char kCheckLog[] = "See the server's log.";
constexpr char kCheckServer[] = "Check that the server runs, and can be reached by TCP.";

constexpr Symptom kSymptoms[] = {
    {"failed: NXRRSET", kNoSuchRecords, kCheckLog},
    {"failed: YXDOMAIN", kNameExists, "The name has another owner: delete its records, or choose another name."},
    {"could not read key", kBadKey, kCheckKey},
    {"BADSIG", from_win32(9016), kCheckKey},
    {"BADKEY", kBadKey, kCheckKey},
    {"BADTIME", from_win32(9018), "Set the clocks of this machine and of the server."},
    {"failed: FORMERR", from_win32(9001), kCheckLog},
    {"failed: SERVFAIL", from_win32(9002), kCheckLog},
    {"failed: NXDOMAIN", from_win32(9003), kCheckZone},
    {"failed: NOTIMP", from_win32(9004), "Specify a server that accepts dynamic updates."},
    {"failed: REFUSED", from_win32(9005), "Allow the key to update the name's A, AAAA and TXT records."},
    {"failed: NOTAUTH", from_win32(9009), kCheckZone},
    {"failed: NOTZONE", from_win32(9010), kCheckZone},
    {"Communication with", Error::Timeout, kCheckServer},
    {"timed out", Error::Timeout, kCheckServer},
};

const char* find_nsupdate() {
  for (const char* const path : {"/usr/bin/nsupdate", "/usr/local/bin/nsupdate"})
    if (::access(path, X_OK) == 0) return path;
  return nullptr;
}

// In the child of a process with threads, so it makes system calls only.
[[noreturn]] void become_nsupdate(pid_t parent, const char* const* arguments, int input, int output) {
  if (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || ::getppid() != parent) ::_exit(126);
  sigset_t none{};
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::signal(SIGALRM, SIG_DFL);
  ::alarm(kNsupdateLimit_s);
  const std::array<char*, 1> no_environment{};
  if (::dup2(input, STDIN_FILENO) >= 0 && ::dup2(output, STDOUT_FILENO) >= 0 && ::dup2(output, STDERR_FILENO) >= 0)
    ::execve(arguments[0], const_cast<char* const*>(arguments), no_environment.data());
  ::_exit(127);
}

// Returns the status of wait().
int await_nsupdate(pid_t child, const std::stop_token& token) {
  {  // Until the child is reaped, its number is nobody else's.
    const std::stop_callback end(token, [child] { ::kill(child, SIGKILL); });
    siginfo_t ended{};
    while (::waitid(P_PID, static_cast<id_t>(child), &ended, WEXITED | WNOWAIT) != 0 && errno == EINTR) continue;
  }
  int status = 0;
  checked(::waitpid(child, &status, 0), "wait");
  return status;
}

Outcome diagnose(int status, std::string output) {
  if (status == 0) return {};
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGALRM) output += "timed out";
  while (output.ends_with('\n')) output.pop_back();
  std::ranges::replace(output, '\n', ' ');
  const std::string told = output.empty() ? "nsupdate failed without output. " : "nsupdate says \"" + output + "\". ";
  for (const Symptom& symptom : kSymptoms)
    if (output.find(symptom.words) != std::string::npos) return {symptom.status, told + symptom.remedy};
  return {kBadPacket, told + kCheckLog};
}

Outcome run_nsupdate(const DnsServer& server, const std::string& commands, const std::stop_token& token) try {
  std::vector<const char*> arguments{find_nsupdate(), "-v", "-t",
                                     "10"};  // by TCP, which tells at once of a closed port
  if (!arguments[0]) return {Error::FileNotFound, "The program nsupdate is missing. Install bind9-dnsutils."};
  if (!server.key_file.empty()) {
    arguments.push_back("-k");
    arguments.push_back(server.key_file.c_str());
  }
  arguments.push_back(nullptr);
  const Descriptor input(checked(::memfd_create("commands", MFD_CLOEXEC), "memfd_create"));
  const Descriptor output(checked(::memfd_create("answers", MFD_CLOEXEC), "memfd_create"));
  write_at(input, 0, commands);
  const pid_t self = ::getpid(), child = checked(::fork(), "fork");
  if (child == 0) become_nsupdate(self, arguments.data(), *input, *output);
  const int status = await_nsupdate(child, token);
  return diagnose(status, read_all(output));
} catch (const std::system_error& error) {
  return {Error::NoSystemResources,
          std::string("nsupdate cannot be run (") + error.what() + "). Check the limits of the runner's process."};
}

}  // namespace

Outcome register_name(const NameGrant& name, const std::stop_token& token) {
  const DnsServer& server = name.dns.value();
  if (!is_plain(name.label) || !is_plain(name.owner) || !is_plain(server.zone, "._"))
    return {kBadName, "The name or its zone has characters other than letters, digits and hyphens. Correct it."};
  const std::string zone = server.zone.ends_with('.') ? server.zone : server.zone + '.';
  const std::string host = name.label + '.' + zone, mark = " TXT \"clusapi=" + name.owner + "\"\n";
  const std::string target =
      "server " + server.address.text() + ' ' + std::to_string(server.port) + "\nzone " + zone + '\n';
  const std::string add = "update add " + host + ' ' + std::to_string(std::min<std::uint32_t>(name.ttl_s, INT32_MAX));
  std::string records = add + mark;
  for (const Ip& address : name.addresses) records += add + (address.v6 ? " AAAA " : " A ") + address.text() + '\n';
  const std::string if_ours =
      "prereq yxrrset " + host + mark + "update delete " + host + " A\nupdate delete " + host + " AAAA\n";
  Outcome outcome = run_nsupdate(server, target + if_ours + records + "send\n", token);
  if (outcome.status != kNoSuchRecords) return outcome;
  return run_nsupdate(server, target + "prereq nxdomain " + host + '\n' + records + "send\n", token);
}

}  // namespace clus::runner::network
