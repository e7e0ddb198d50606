#include "node/site/member.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "base/log.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_failure.hpp"
#include "node/site/etcd_program.hpp"

namespace clus::node {
namespace {

std::string url_of(const std::string& host, std::uint16_t port) { return "https://" + net::text_of({host, port}); }

// Starts etcd with a timer slack of 1 ms to save CPU. Otherwise Go's runtime wakes every 20 microseconds while any
// thread works, which is a quarter of a quiet member's load.
pid_t spawn_with_lax_timers(const Command& command, int output) {
  constexpr unsigned long kSlack_ns = 1'000'000, kDefault = 0;
  ::prctl(PR_SET_TIMERSLACK, kSlack_ns);
  const std::shared_ptr<void> reset(nullptr, [](void*) { ::prctl(PR_SET_TIMERSLACK, kDefault); });
  return spawn(command, output, Lifetime::PartOfThisService);
}

// Returns whether etcd's write-ahead log exists. Without it, etcd would start as a new member.
bool has_member_log(const Files& files) {
  if (!has_member_data(files)) return false;
  const std::filesystem::directory_iterator entries(files.member_data() / "member" / "wal");
  return std::any_of(begin(entries), end(entries),
                     [](const auto& entry) { return entry.path().extension() == ".wal"; });
}

// Returns the installed etcd after checking its version. The other voters are asked only if the version has changed, so
// that a normal start waits for nobody.
EtcdProgram admit_program(const Files& files, const Settings& settings, const net::Identity& identity,
                          const std::optional<FirstStart>& first) {
  const auto before = first ? std::nullopt : started_version(files);
  EtcdProgram program = find_etcd(settings.etcd, before);
  if (const std::string objection = objection_to(program.version); !objection.empty())
    log::warning("This machine still runs etcd " + program.version.text() + ". " + objection);
  if (before == program.version) return program;
  if (!first || !first->founds_site) check_etcd_fits(program, settings, must(net::make_tls(identity)), before);
  write_file(started_version_file(files), program.version.text() + '\n', 0644);
  return program;
}

}  // namespace

std::string peer_url(const Machine& machine) { return url_of(machine.host, machine.peer_port()); }

std::vector<net::Address> members_for_daemon(const Files& files, const Settings& settings, const Tls& tls) {
  std::vector<net::Address> members = settings.members(tls);
  const auto version = started_version(files);
  if (settings.self.votes && (!version || serves_socket(*version))) members.front() = {.socket = files.member_socket()};
  return members;
}

bool has_member_data(const Files& files) { return exists(files.member_data() / "member" / "wal"); }

Command prepare_member(const Files& files, const Settings& settings, const net::SiteKeys& keys,
                       const std::optional<FirstStart>& first, std::uint16_t proxy_port) {
  if (!first && !has_member_log(files)) throw Refusal(missing_data(files, settings).text());
  if (first) publish_trouble(files, {});
  const Machine& self = settings.self;
  const net::Identity identity = identity_of(keys, settings);
  const EtcdProgram program = admit_program(files, settings, identity, first);
  write_file(files.member_identity(), identity.certificate + identity.key, 0600);
  write_file(files.member_authorities(), identity.authorities, 0600);
  remove(files.member_socket());  // etcd does not replace a socket left by a killed process

  const std::string listen = settings.listen.empty() ? "0.0.0.0" : settings.listen;
  // Etcd 3.4 accepts no path in this URL, so the socket is relative to etcd's working directory.
  const std::string socket = ",unix://" + files.member_socket().filename().string();
  const Command flags = {
      "--name=" + self.name,
      "--data-dir=" + files.member_data().string(),
      "--listen-client-urls=" + url_of(listen, self.client_port()) + (serves_socket(program.version) ? socket : ""),
      "--advertise-client-urls=" + url_of(self.host, self.client_port()),
      "--listen-peer-urls=" + url_of(listen, self.peer_port()),
      "--initial-advertise-peer-urls=" + peer_url(self),
      "--initial-cluster=" + (first ? first->members : self.name + '=' + peer_url(self)),
      "--initial-cluster-token=" + settings.roster.id,
      first && first->founds_site ? "--initial-cluster-state=new" : "--initial-cluster-state=existing",
      "--max-txn-ops=20000",
      "--max-request-bytes=12582912",
      "--heartbeat-interval=50",
      "--election-timeout=500",  // several elections must fit within an API call's timeout
      "--pre-vote",
      "--logger=zap",
      "--log-level=warn",
  };
  std::vector<std::string> variables;
  // Route peer traffic through the proxy, but exempt the connections of etcd's gateway to etcd itself. Version 3.4
  // parses the socket's URL as a host and port.
  if (proxy_port != 0)
    variables = {"HTTPS_PROXY=http://127.0.0.1:" + std::to_string(proxy_port), "NO_PROXY=[unix://etcd]:0," + listen};
  Command command = etcd_command(program.path, files.data(), variables);
  for (const Command& more : {flags, flags_for(program.version)})
    command.insert(command.end(), more.begin(), more.end());
  for (const std::string side : {"--", "--peer-"}) {
    command.insert(
        command.end(),
        {side + "cert-file=" + files.member_identity().string(), side + "key-file=" + files.member_identity().string(),
         side + "trusted-ca-file=" + files.member_authorities().string(), side + "client-cert-auth"});
  }
  return command;
}

std::string Ending::text() const {
  const std::string how = WIFSIGNALED(status) ? "by the signal " + std::to_string(WTERMSIG(status))
                                              : "with the status " + std::to_string(WEXITSTATUS(status));
  return "etcd has ended " + how + "." + (last_words.empty() ? "" : " Its last message: " + last_words);
}

Member::Member(const Command& command) {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) throw Refusal("etcd cannot be started: too many files are open.");
  reader_ = std::jthread([this, output = ends[0]] { pass_on(output); });
  const std::unique_ptr<int, void (*)(int*)> input(&ends[1], [](int* end) { ::close(*end); });
  process_ = spawn_with_lax_timers(command, *input);
}

// Stops etcd with SIGTERM, and kills it if it still runs after a second. Killing a member loses no committed data.
Member::~Member() {
  if (process_ == 0) return;
  ::kill(process_, SIGTERM);
  if (soon(std::chrono::seconds(1), [this] { return has_ended(); })) return;
  ::kill(process_, SIGKILL);
  ::waitpid(process_, nullptr, 0);
}

bool Member::has_ended() {
  if (process_ != 0 && ::waitpid(process_, &status_, WNOHANG) != 0) process_ = 0;
  return process_ == 0;
}

Ending Member::ending() {
  if (reader_.joinable()) reader_.join();
  return {status_, output_.last_words()};
}

void Member::require_running() {
  if (has_ended()) throw Refusal(ending().text());
}

void Member::pass_on(int output) {
  const auto take = [this](const std::string& line) {
    if (const std::string text = output_.take(line); !text.empty()) log::warning("etcd: " + text);
  };
  std::string pending;
  char bytes[4'096];
  for (ssize_t size = 0; (size = ::read(output, bytes, sizeof bytes)) > 0;) {
    pending.append(bytes, static_cast<std::size_t>(size));
    for (std::size_t end = 0; (end = pending.find('\n')) != std::string::npos; pending.erase(0, end + 1))
      take(pending.substr(0, end));
  }
  take(pending);
  ::close(output);
}

}  // namespace clus::node
