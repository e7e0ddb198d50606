#pragma once
// A cluster of three etcd members on this computer, in a folder of its own.
#include <memory>
#include <string>
#include <vector>

#include "../../child.hpp"
#include "../../files.hpp"
#include "relay.hpp"
#include "store/etcd/etcd_store.hpp"

namespace clus::store::test {

inline constexpr std::int64_t kLong_ms =
    60'000;  // for a watch on a busy machine; nothing waits so long when all is well

// The program named by CLUS_ETCD, else the etcd in the PATH; empty when there is none.
std::string etcd_program();

class EtcdMembers {
 public:
  static constexpr std::size_t kCount = 3;

  // A new cluster with a leader. Others are started ahead, and elect theirs while the tests before them run.
  static std::unique_ptr<EtcdMembers> take();

  // The same, started now. The members of a separable one can be cut off from each other.
  static std::unique_ptr<EtcdMembers> take_new(bool separable);
  ~EtcdMembers();

  // The first one that is asked is `first`. As in a daemon, member 0 is reached over its Unix socket.
  Opened open(std::size_t first = 0) const;
  Opened open_only(std::size_t member) const;
  const net::Address& address(std::size_t member) const { return clients_[member]; }

  std::size_t leader() const;  // as soon as all who run agree on one
  void kill(std::size_t member);
  void start(std::size_t member);
  void stop(std::size_t member) { processes_[member]->stop(); }
  void go_on(std::size_t member) { processes_[member]->go_on(); }
  void cut_off(std::size_t member);  // from the others, until they are joined; its clients still reach it
  void join();

 private:
  explicit EtcdMembers(bool separable);  // they have no leader yet
  bool start_all();
  const net::Address& advertised(std::size_t member) const;  // to the others
  void kill_all();

  const clus::test::Folder folder_;
  const bool separable_;
  std::vector<net::Address> peers_, clients_;
  std::vector<std::unique_ptr<Relay>> links_;  // to each, when they are separable
  std::unique_ptr<clus::test::Child> processes_[kCount];
};

}  // namespace clus::store::test
