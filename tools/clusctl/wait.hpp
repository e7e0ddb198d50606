#pragma once
// Waits until a change has come to its end.
#include <functional>
#include <string>
#include <vector>

#include "objects.hpp"

namespace clusctl {

inline constexpr unsigned long kUsualLimit_ms = 60'000;

struct Limit {
  unsigned long milliseconds = 0;
};

// Waits until `reached` is true and none of the groups is on its way; without groups, none of the cluster. `reached` throws when
// it never will be true. At the limit this fails with the status kTimeUp, and says what it was waiting for.
void wait_for_groups(HCLUSTER cluster, const std::vector<std::string>& groups, Limit limit,
                     const std::function<bool()>& reached);

// Returns a sentence about the first of the groups that is on its way; without groups, of the cluster. Empty: none is.
std::string what_is_on_its_way(HCLUSTER cluster, const std::vector<std::string>& groups);

// Until `reached` is true.
void wait_until(Limit limit, const std::function<bool()>& reached);

}  // namespace clusctl
