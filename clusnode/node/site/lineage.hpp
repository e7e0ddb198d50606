#pragma once
// A restored or recovered site is a new site, whose id names its origin: "<id of the first site>-<base>".
//
// Programs remember revisions, but the new etcd counts from the start. So the daemons add the base to every etcd
// revision; see rebase(). The base is the time in microseconds, which no earlier revision has reached. To a program,
// all revisions that it knew appear compacted.
#include <string>

#include "base/clock.hpp"
#include "store/store.hpp"

namespace clus::node {

// Returns the revision offset in a site id; 0 if the site replaces none.
store::Revision base_of(const std::string& site_id);

// Returns the id for a site that replaces `site_id`. Its revision offset exceeds `known`, the highest revision of the
// earlier sites, even if the clock is wrong.
std::string successor_of(const std::string& site_id, store::Revision known, Millis now_ms);

// Returns whether two sites descend from the same first site, or are the same site.
bool are_related(const std::string& site_id, const std::string& other_id);
bool replaces(const std::string& site_id, const std::string& other_id);

}  // namespace clus::node
