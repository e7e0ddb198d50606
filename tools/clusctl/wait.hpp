#pragma once
// Waits until a change has come to its end.
#include <functional>
#include <string>
#include <vector>

#include "objects.hpp"

namespace clusctl {

struct Limit {
  unsigned long milliseconds = 0;
};

// Until nothing of these groups is on its way and what has failed is not about to be started again; without groups until that is
// so of the whole cluster. Then `reached` has to be true, else the wait goes on while nothing has failed. Fails when a resource
// stays failed, and with the status kTimeUp at the limit.
void wait_for_groups(HCLUSTER cluster, const std::vector<std::string>& groups, Limit limit,
                     const std::function<bool()>& reached);

// Until `reached` is true.
void wait_until(Limit limit, const std::function<bool()>& reached);

}  // namespace clusctl
