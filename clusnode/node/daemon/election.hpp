#pragma once
// Makes this daemon the keeper when the site has none, and runs the keeper while it is. The first to put the keeper's key on a
// lease is elected. A site with runners does not wait for the next round when a shift or that key changes.
#include <atomic>
#include <optional>

#include "keeper/keeper.hpp"
#include "node/daemon/rounds.hpp"
#include "node/host/files.hpp"
#include "store/etcd/lease.hpp"

namespace clus::node {

class Election {
 public:
  Election(Files files, std::string machine, std::shared_ptr<store::etcd::Members> members, store::Store& copy,
           const Clock& clock)
      : files_(std::move(files)),
        machine_(std::move(machine)),
        members_(std::move(members)),
        copy_(copy),
        clock_(clock) {}
  ~Election() { ends_ = true; }

 private:
  static constexpr std::chrono::milliseconds kPause{100};

  void round();
  bool has_runners();
  bool await(store::Watch& site);
  void act();
  void stand();
  void resign();
  config::Config configuration();

  const Files files_;
  const std::string machine_;
  const std::shared_ptr<store::etcd::Members> members_;
  store::Store& copy_;
  const Clock& clock_;
  SystemRandom random_;
  config::Config config_;  // the last one that could be read
  std::string problem_;    // with the present one, as the log has told
  std::string term_;
  std::unique_ptr<store::etcd::Lease> lease_;
  std::optional<keeper::Keeper> keeper_;
  std::atomic<bool> ends_{false};
  Rounds rounds_{kPause, [this] { round(); }};
};

}  // namespace clus::node
