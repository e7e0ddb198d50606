#pragma once
// How a command reads the state of its site. Failures are thrown.
#include <memory>

#include "node/host/settings.hpp"

namespace clus::node {

std::shared_ptr<store::Store> open_site(const Files& files, const Settings& settings);  // in etcd

// Returns nothing where only the daemon may read the copy: others rely on how SQLite works inside.
std::unique_ptr<store::Store> open_copy(const Files& files, const std::shared_ptr<store::Store>& site);

}  // namespace clus::node
