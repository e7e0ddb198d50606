#include "node/site/etcd_program.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "net/http_connection.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

constexpr char kGetEtcd[] =
    " Install the package etcd-server, or name the program with --etcd. A machine that is in a site has that name in "
    "machine.json.";

std::optional<Path> locate_program(const std::string& name) {
  const auto can_run = [](const Path& path) {
    std::error_code unreadable;
    return is_regular_file(path, unreadable) && ::access(path.c_str(), X_OK) == 0;
  };
  if (Path(name).has_parent_path()) return can_run(name) ? std::optional(absolute(Path(name))) : std::nullopt;
  const char* const variable = std::getenv("PATH");
  std::istringstream folders(variable != nullptr ? variable : "/usr/local/bin:/usr/bin");
  for (std::string folder; std::getline(folders, folder, ':');) {
    if (const Path path = Path(folder) / name; can_run(path)) return absolute(path);
  }
  return std::nullopt;
}

// Runs a command, returns the beginning of its output, and kills it.
std::string first_output(const Command& command) {
  constexpr int kSilence_ms = 20'000;
  constexpr std::size_t kEnough = 4'096;
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) throw Refusal("etcd cannot be started: too many files are open.");
  using End = std::unique_ptr<int, void (*)(int*)>;
  const auto close_end = [](int* end) { ::close(*end); };
  const End output(&ends[0], close_end);
  End input(&ends[1], close_end);
  const pid_t child = spawn(command, *input, Lifetime::EndsWithThisThread);
  input.reset();
  std::string text;
  char bytes[512];
  for (pollfd ready{*output, POLLIN, 0}; text.size() < kEnough && ::poll(&ready, 1, kSilence_ms) > 0;) {
    const ssize_t size = ::read(*output, bytes, sizeof bytes);
    if (size <= 0) break;
    text.append(bytes, static_cast<std::size_t>(size));
  }
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  return text;
}

std::optional<EtcdVersion> site_version_at(const net::Address& member) {
  const auto deadline = net::Clock::now() + std::chrono::seconds(1);
  net::HttpConnection connection(member);
  if (!connection.connect(deadline) || !connection.get("/version", deadline)) return std::nullopt;
  const auto answer = connection.answer(deadline);
  if (!answer) return std::nullopt;
  const auto versions = nlohmann::json::parse(answer->body, nullptr, false);
  const auto found = versions.find("etcdcluster");
  return found != versions.end() && found->is_string() ? parse_etcd_version(found->get<std::string>()) : std::nullopt;
}

void refuse_unfit(const EtcdProgram& program, const EtcdSurroundings& around) {
  if (const std::string objection = objection_to(program.version, around); !objection.empty())
    throw Refusal(program.path.string() + " is etcd " + program.version.text() + ". " + objection);
}

}  // namespace

EtcdProgram find_etcd(const std::string& name, const std::optional<EtcdVersion>& in_use) {
  require_reach(name);
  const auto path = locate_program(name);
  if (!path) throw Refusal("The program " + name + " cannot be run." + kGetEtcd);
  if (path->string().find('=') != std::string::npos)  // env(1) would parse such a path as a variable
    throw Refusal("The path " + path->string() + " has a \"=\". Name a link to it with --etcd.");
  Command command = etcd_command(*path, "/");
  command.emplace_back("--version");
  const std::string said = first_output(command);
  constexpr std::string_view kLabel = "etcd Version: ";
  const auto label = said.find(kLabel);
  const auto version =
      label == std::string::npos ? std::nullopt : parse_etcd_version(said.substr(label + kLabel.size()));
  if (!version)
    throw Refusal(path->string() + " --version did not print an etcd version. It printed \"" +
                  said.substr(0, std::min<std::size_t>(said.find('\n'), 200)) + "\"." + kGetEtcd);
  EtcdProgram program{*path, *version};
  if (program.version != in_use) refuse_unfit(program, {});
  return program;
}

void check_etcd_fits(const EtcdProgram& program, const Settings& settings, const Tls& tls,
                     const std::optional<EtcdVersion>& before) {
  EtcdSurroundings around{.before = before};
  for (const Machine& voter : settings.roster.voters()) {
    if (voter.id == settings.self.id) continue;
    around.has_peers = true;
    if (!around.site) around.site = site_version_at(settings.address_of(voter, voter.client_port(), tls));
  }
  refuse_unfit(program, around);
}

void settle_etcd(Settings& settings, const Tls& tls) {
  if (const auto path = locate_program(settings.etcd)) settings.etcd = *path;
  if (settings.self.votes) check_etcd_fits(find_etcd(settings.etcd), settings, tls);
}

Command etcd_command(const Path& program, const Path& folder, const std::vector<std::string>& variables) {
  Command command = {"env", "--ignore-environment", "--chdir=" + folder.string()};
  // Pass on only these variables. A wrapper script needs PATH, and etcd 3.4 needs ETCD_UNSUPPORTED_ARCH on ARM.
  for (const char* name : {"PATH", "ETCD_QUOTA_BACKEND_BYTES", "ETCD_UNSUPPORTED_ARCH"}) {
    if (const char* const value = std::getenv(name)) command.push_back(std::string(name) + '=' + value);
  }
  command.insert(command.end(), variables.begin(), variables.end());
  command.push_back(program.string());
  return command;
}

Path started_version_file(const Files& files) { return files.data() / "etcd.version"; }

std::optional<EtcdVersion> started_version(const Files& files) {
  std::string text;
  std::ifstream(started_version_file(files)) >> text;
  return parse_etcd_version(text);
}

}  // namespace clus::node
