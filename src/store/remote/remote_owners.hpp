#pragma once
// Implements the liveness locks of store::Owners through a daemon, which holds each lock while the program's connection
// is open. A lost lock is never reacquired.
#include <memory>

#include "store/owner.hpp"
#include "store/remote/daemons.hpp"

namespace clus::store::remote {

std::unique_ptr<Owners> make_owners(std::shared_ptr<Daemons> daemons);

}  // namespace clus::store::remote
