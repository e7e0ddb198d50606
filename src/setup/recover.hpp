#pragma once
// What a setup call left behind whose caller has died is ended by whoever meets it.
#include <string>
#include <vector>

#include "setup/environment.hpp"

namespace clus::setup {

// Undoes abandoned creates and adds, and carries abandoned destroys to their end. Attempts whose owner lives are left
// alone. One that cannot be ended does not keep the others from it; its error is returned. Cheap when there are none.
Status recover(const Environment& environment);

// Nodes that were evicted without their clean-up are taken until the clean-up succeeds: it is tried here.
Status free_if_cleaned(const Environment& environment, const std::vector<std::string>& nodes);

}  // namespace clus::setup
