#pragma once
// Opens the site's state for a clusnode command. Failures are thrown.
#include <memory>

#include "node/host/settings.hpp"

namespace clus::node {

std::shared_ptr<store::Store> open_site(const Files& files, const Settings& settings);  // connects directly to etcd

// Opens the local replica. Returns null in builds with the system's SQLite, because direct reads depend on SQLite's
// internals.
std::unique_ptr<store::Store> open_copy(const Files& files, const std::shared_ptr<store::Store>& site);

}  // namespace clus::node
