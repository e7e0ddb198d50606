#pragma once
// On the elected daemon, polls the etcd members and stores which voters are up. Heartbeat keys cannot show that,
// because a daemon can outlive its etcd. Starts once the site has a resource runner and no daemon is too old.
#include <map>

#include "model/state/nodes/site_voters.hpp"
#include "node/daemon/rounds.hpp"
#include "node/site/survey.hpp"

namespace clus::node {

class VoterWatch {
 public:
  VoterWatch(Tls tls, Survey& survey, store::Store& copy, store::Store& origin)
      : tls_(std::move(tls)), survey_(survey), copy_(copy), origin_(origin) {}

 private:
  void round();
  model::SiteVoters probe(const Settings& settings, const model::SiteVoters& stored);
  bool is_down(const Machine& silent, const model::SiteVoters& stored);

  const Tls tls_;
  Survey& survey_;
  store::Store &copy_, &origin_;
  net::KeptConnections connections_;
  std::map<std::string, net::Deadline> silent_since_;  // when each voter began to fail its checks, by machine name
  std::map<std::string, std::uint64_t> applied_;       // each voter's applied Raft index in the last round
  Rounds rounds_{std::chrono::seconds(1), [this] { round(); }};
};

}  // namespace clus::node
