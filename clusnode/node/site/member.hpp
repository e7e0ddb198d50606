#pragma once
// The etcd member of a voter. Failures are thrown.
#include <string>
#include <thread>

#include "node/host/process.hpp"
#include "node/host/settings.hpp"
#include "node/site/etcd_output.hpp"

namespace clus::node {

std::string peer_url(const Machine& machine);
bool has_member_data(const Files& files);

// Returns the members as the daemon asks them. It reaches its own through a Unix socket, if that etcd serves one: TLS
// would cost etcd twice, because its gateway speaks that to etcd itself, too.
std::vector<net::Address> members_for_daemon(const Files& files, const Settings& settings, const Tls& tls);

// Only init and join know this. So a member that has lost its data never founds a second site.
struct FirstStart {
  std::string members{};  // "name=url,...", with the new one
  bool founds_site = false;
};

// Writes the certificates of the member, and returns the command that starts it. Refuses an etcd that cannot be the
// member. `proxy_port`: of a PeerProxy; 0: etcd connects by itself.
Command prepare_member(const Files& files, const Settings& settings, const net::SiteKeys& keys,
                       const std::optional<FirstStart>& first = {}, std::uint16_t proxy_port = 0);

struct Ending {
  int status = 0;  // of waitpid()
  std::string last_words{};

  std::string text() const;
};

// Runs while this object and the thread that made it exist. What it prints goes to the log.
class Member {
 public:
  explicit Member(const Command& command);
  ~Member();
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;

  void require_running();  // refuses with its last words
  bool has_ended();
  Ending ending();  // of one that has ended

 private:
  void pass_on(int output);

  pid_t process_ = 0;  // 0: it has ended
  int status_ = 0;
  EtcdOutput output_;  // the thread's
  std::jthread reader_;
};

}  // namespace clus::node
