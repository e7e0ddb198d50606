#include "node/commands/site_state.hpp"

#include "node/commands/steps.hpp"
#include "node/site/lineage.hpp"
#include "node/site/rebased_store.hpp"
#include "store/copy/copy_store.hpp"
#include "store/etcd/etcd_store.hpp"

namespace clus::node {

std::shared_ptr<store::Store> open_site(const Files& files, const Settings& settings) {
  return rebase(store::open_etcd(settings.members(tls_of(files, settings))).store, base_of(settings.roster.id));
}

std::unique_ptr<store::Store> open_copy([[maybe_unused]] const Files& files,
                                        [[maybe_unused]] const std::shared_ptr<store::Store>& site) {
#if defined(CLUS_SYSTEM_SQLITE)
  return nullptr;
#else
  return store::make_copy_store(files.copy(), site);
#endif
}

}  // namespace clus::node
