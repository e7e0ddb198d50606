#pragma once
// Implements store::Owners, the locks that show whether a process is alive, through a daemon. The daemon holds each
// lock while the client's connection is open. A lost lock is never reacquired.
#include <memory>

#include "store/owner.hpp"
#include "store/remote/daemons.hpp"

namespace clus::store::remote {

std::unique_ptr<Owners> make_owners(std::shared_ptr<Daemons> daemons);

}  // namespace clus::store::remote
