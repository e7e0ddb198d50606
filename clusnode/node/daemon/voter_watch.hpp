#pragma once
// While its daemon is the keeper, it stores which machines vote and which of their members answer. Alive keys cannot tell
// that: a daemon outlives its member. A site without runners, or with an older daemon, gets no request from it.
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
  std::map<std::string, net::Deadline> silent_since_;  // by the name of the machine
  std::map<std::string, std::uint64_t> applied_;       // likewise, as of the last round
  Rounds rounds_{std::chrono::seconds(1), [this] { round(); }};
};

}  // namespace clus::node
