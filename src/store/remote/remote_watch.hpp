#pragma once
// A watch that asks a daemon what has changed, and lets it tell when to ask again.
#include <memory>

#include "store/remote/daemons.hpp"

namespace clus::store::remote {

std::unique_ptr<Watch> make_watch(std::shared_ptr<Daemons> daemons, Bytes key, Bytes end, Revision from);

}  // namespace clus::store::remote
