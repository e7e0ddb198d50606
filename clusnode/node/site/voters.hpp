#pragma once
// What a voter can find out about the others, also while the site has no majority.
#include <optional>
#include <string>
#include <vector>

#include "node/host/settings.hpp"

namespace clus::node {

// Returns whether the members that run would be a majority together with the own one.
bool could_be_majority(const Settings& settings, const Tls& tls);

// Returns the names of the voters whose members do not answer, or have no leader. It takes a second at most.
std::vector<std::string> voters_down(const Settings& settings, const Tls& tls);

// Returns the revision of the data on a voter's disk, as etcd counts it; nothing: its member does not say.
std::optional<store::Revision> revision_at(const Settings& settings, const Machine& voter, const Tls& tls);

struct Progress {
  std::string voter{};
  std::optional<store::Revision> revision{};
};

// Throws a Refusal that names the newest of the others, if that is ahead. Returns a warning for each that cannot be compared.
std::vector<std::string> require_newest(std::optional<store::Revision> own, const std::vector<Progress>& others);

}  // namespace clus::node
