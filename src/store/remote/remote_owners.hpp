#pragma once
// Owners as connections: a daemon holds an owner while the program's connection stands. A lost hold is never taken again.
#include <memory>

#include "store/owner.hpp"
#include "store/remote/daemons.hpp"

namespace clus::store::remote {

std::unique_ptr<Owners> make_owners(std::shared_ptr<Daemons> daemons);

}  // namespace clus::store::remote
