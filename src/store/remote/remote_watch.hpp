#pragma once
// A watch that polls a daemon for changes, and uses a long poll to learn when to poll again.
#include <memory>

#include "store/remote/daemons.hpp"

namespace clus::store::remote {

std::unique_ptr<Watch> make_watch(std::shared_ptr<Daemons> daemons, Bytes key, Bytes end, Revision from);

}  // namespace clus::store::remote
