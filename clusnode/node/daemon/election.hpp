#pragma once
// Elects the keeper, the one daemon that marks nodes up or down, and does that work while this daemon is elected. The
// first daemon to put the election key on an etcd lease wins. If the site has a resource runner, changes are watched
// for instead of polled, to fail over sooner.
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
  config::Config config_;  // the last valid configuration
  std::string problem_;    // the configuration file's current error, kept so that it is logged only once
  std::string term_;
  std::unique_ptr<store::etcd::Lease> lease_;
  std::optional<keeper::Keeper> keeper_;
  std::atomic<bool> ends_{false};
  Rounds rounds_{kPause, [this] { round(); }};
};

}  // namespace clus::node
