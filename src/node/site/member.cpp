#include "node/site/member.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "base/log.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

std::string url_of(const std::string& host, std::uint16_t port) { return "https://" + net::text_of({host, port}); }

// etcd logs JSON.
std::string readable(const std::string& line) {
  const auto entry = nlohmann::json::parse(line, nullptr, false);
  if (!entry.is_object()) return line;
  std::string text;
  for (const char* part : {"msg", "error"}) {
    if (const auto found = entry.find(part); found != entry.end() && found->is_string())
      text += (text.empty() ? "" : ": ") + found->get<std::string>();
  }
  return text;
}

}  // namespace

std::string peer_url(const Machine& machine) { return url_of(machine.host, machine.peer_port()); }

bool has_member_data(const Files& files) { return exists(files.member_data() / "member" / "wal"); }

Command prepare_member(const Files& files, const Settings& settings, const net::SiteKeys& keys,
                       const std::optional<FirstStart>& first) {
  if (!first && !has_member_data(files))
    throw Refusal("The data of this machine's etcd member is missing in " + files.member_data().string() +
                  ". Run \"clusnode leave\", and join again.");
  const Machine& self = settings.self;
  const net::Identity identity = identity_of(keys, settings);
  write_file(files.member_identity(), identity.certificate + identity.key, 0600);
  write_file(files.member_authorities(), identity.authorities, 0600);
  remove(files.member_socket());  // etcd does not replace the socket of one that was killed

  const std::string listen = settings.listen.empty() ? "0.0.0.0" : settings.listen;
  Command command = {
      "env",
      "--chdir=" + files.data().string(),  // etcd 3.4 takes no path for its socket
      "NO_PROXY=*",                        // members talk to each other directly
      settings.etcd,
      "--name=" + self.name,
      "--data-dir=" + files.member_data().string(),
      "--listen-client-urls=" + url_of(listen, self.client_port()) + ",unix://" +
          files.member_socket().filename().string(),
      "--advertise-client-urls=" + url_of(self.host, self.client_port()),
      "--listen-peer-urls=" + url_of(listen, self.peer_port()),
      "--initial-advertise-peer-urls=" + peer_url(self),
      "--initial-cluster=" + (first ? first->members : self.name + '=' + peer_url(self)),
      "--initial-cluster-token=" + settings.roster.id,
      first && first->founds_site ? "--initial-cluster-state=new" : "--initial-cluster-state=existing",
      "--experimental-peer-skip-client-san-verification",  // the site's key decides, not the address that a peer comes from
      "--max-txn-ops=20000",
      "--max-request-bytes=12582912",
      "--heartbeat-interval=50",
      "--election-timeout=500",  // so that several elections fit into the time that a call waits
      "--pre-vote",
      "--snapshot-count=10000",  // so many changes stay in memory
      "--logger=zap",
      "--log-level=warn",
  };
  for (const std::string side : {"--", "--peer-"}) {
    command.insert(
        command.end(),
        {side + "cert-file=" + files.member_identity().string(), side + "key-file=" + files.member_identity().string(),
         side + "trusted-ca-file=" + files.member_authorities().string(), side + "client-cert-auth"});
  }
  return command;
}

Member::Member(const Command& command) {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) throw Refusal("etcd cannot be started: too many files are open.");
  reader_ = std::jthread([this, output = ends[0]] { pass_on(output); });
  const std::unique_ptr<int, void (*)(int*)> input(&ends[1], [](int* end) { ::close(*end); });
  process_ = spawn(command, *input, Lifetime::EndsWithThisThread);
}

// A leader that is asked to end hands over first. A member loses nothing when it is killed.
Member::~Member() {
  if (process_ == 0) return;
  ::kill(process_, SIGTERM);
  if (soon(std::chrono::seconds(1), [this] { return has_ended(); })) return;
  ::kill(process_, SIGKILL);
  ::waitpid(process_, nullptr, 0);
}

bool Member::has_ended() {
  if (process_ != 0 && ::waitpid(process_, nullptr, WNOHANG) != 0) process_ = 0;
  return process_ == 0;
}

void Member::require_running() {
  if (!has_ended()) return;
  if (reader_.joinable()) reader_.join();
  throw Refusal("etcd has ended." + (last_line_.empty() ? "" : " Its last message: " + last_line_));
}

void Member::pass_on(int output) {
  std::string pending;
  char bytes[4'096];
  for (ssize_t size = 0; (size = ::read(output, bytes, sizeof bytes)) > 0;) {
    pending.append(bytes, static_cast<std::size_t>(size));
    for (std::size_t end = 0; (end = pending.find('\n')) != std::string::npos; pending.erase(0, end + 1)) {
      const std::string line = readable(pending.substr(0, end));
      if (line != std::exchange(last_line_, line)) log::warning("etcd: " + line);
    }
  }
  ::close(output);
}

}  // namespace clus::node
