#pragma once
// Configures and runs the etcd member of a voting machine. Failures are thrown.
#include <string>
#include <thread>

#include "node/host/process.hpp"
#include "node/host/settings.hpp"
#include "node/site/etcd_output.hpp"

namespace clus::node {

std::string peer_url(const Machine& machine);
bool has_member_data(const Files& files);

// Returns the addresses at which the daemon reaches the etcd members. Uses the local member's Unix socket if its
// version supports that, to avoid TLS, which etcd's gateway would pay for twice.
std::vector<net::Address> members_for_daemon(const Files& files, const Settings& settings, const Tls& tls);

// Bootstrap options for a new etcd member. Only commands that create a member pass them, so a member that has lost its
// data never founds a second site.
struct FirstStart {
  std::string members{};  // value of --initial-cluster: "name=url,...", including the new member
  bool founds_site = false;
};

// Writes the etcd member's certificates, and returns the command that starts it. Throws if its data is missing or the
// etcd version is incompatible. `proxy_port` is a PeerProxy's port, or 0 for direct peer connections.
Command prepare_member(const Files& files, const Settings& settings, const net::SiteKeys& keys,
                       const std::optional<FirstStart>& first = {}, std::uint16_t proxy_port = 0);

struct Ending {
  int status = 0;  // wait status from waitpid()
  std::string last_words{};

  std::string text() const;
};

// An etcd child process, which runs while this object and the thread that created it exist. Its output goes to the log.
class Member {
 public:
  explicit Member(const Command& command);
  ~Member();
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;

  void require_running();  // throws with etcd's last message if it has exited
  bool has_ended();
  Ending ending();  // returns how etcd exited; call it only after has_ended()

 private:
  void pass_on(int output);

  pid_t process_ = 0;  // 0 once etcd has exited
  int status_ = 0;
  EtcdOutput output_;  // only reader_ may use it until that thread is joined
  std::jthread reader_;
};

}  // namespace clus::node
