#pragma once
// Moves etcd's leadership away from a slow machine, in a background thread. Active only on voters, and only if the site
// has a resource runner. The constructor's references must outlive the object.
#include "node/daemon/rounds.hpp"
#include "node/site/survey.hpp"

namespace clus::node {

class LeaderWatch {
 public:
  LeaderWatch(Files files, Tls tls, Survey& survey, store::Replica& replica, store::Store& copy)
      : files_(std::move(files)), tls_(std::move(tls)), survey_(survey), replica_(replica), copy_(copy) {}

 private:
  void round();

  const Files files_;
  const Tls tls_;
  Survey& survey_;
  store::Replica& replica_;
  store::Store& copy_;
  net::KeptConnections connections_;
  bool has_runners_ = false;
  net::Deadline rests_until_{};
  Rounds rounds_{std::chrono::milliseconds(500), [this] { round(); }};
};

}  // namespace clus::node
