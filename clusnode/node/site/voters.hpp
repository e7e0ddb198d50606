#pragma once
// Queries about the other etcd voters that work even while the site has no majority.
#include <optional>
#include <string>
#include <vector>

#include "node/host/settings.hpp"

namespace clus::node {

// Returns whether the running etcd members would form a majority together with this machine's member.
bool could_be_majority(const Settings& settings, const Tls& tls);

// Returns the names of the voters whose etcd members do not answer, or have no leader. Takes at most a second.
std::vector<std::string> voters_down(const Settings& settings, const Tls& tls);

// Returns the etcd revision of a voter's data, without a restored site's offset. Returns nothing if its member does not
// answer.
std::optional<store::Revision> revision_at(const Settings& settings, const Machine& voter, const Tls& tls);

struct Progress {
  std::string voter{};
  std::optional<store::Revision> revision{};
};

// Throws if another voter has a newer revision than `own`, and names the newest. Returns a warning for each voter that
// cannot be compared.
std::vector<std::string> require_newest(std::optional<store::Revision> own, const std::vector<Progress>& others);

}  // namespace clus::node
