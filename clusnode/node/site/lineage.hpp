#pragma once
// A site that was restored or recovered is a new one, whose id says what it replaces: "<id of the first site>-<base>".
//
// Programs remember revisions, and etcd begins to count anew. So daemons add the base to every revision of etcd, see rebase().
// The base is the time in microseconds, which no earlier history has reached: to a program, all that it knew has been compacted.
#include <string>

#include "base/clock.hpp"
#include "store/store.hpp"

namespace clus::node {

store::Revision base_of(const std::string& site_id);  // 0: the site replaces none

// `known` is the highest revision that the earlier sites are known to have reached. It counts when the clock is wrong.
std::string successor_of(const std::string& site_id, store::Revision known, Millis now_ms);

bool are_related(const std::string& site_id, const std::string& other_id);  // also a site with itself
bool replaces(const std::string& site_id, const std::string& other_id);

}  // namespace clus::node
