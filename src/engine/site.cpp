#include "engine/site.hpp"

#include "store/copy/copy_store.hpp"
#include "store/remote/remote_store.hpp"

namespace clus::engine {

store::Opened open_site(const config::Site& site) {
  std::vector<net::Address> daemons;
  for (const config::Endpoint& machine : site.machines) daemons.push_back({machine.host, machine.port});
  if (!daemons.empty()) return store::open_remote(std::move(daemons), site.certificate);
#if defined(__linux__)
  store::Opened opened = store::open_remote({{.socket = site.folder + '/' + config::kDaemonSocket}}, {});
  opened.store = store::make_copy_store(site.folder + '/' + config::kCopyFolder, std::move(opened.store));
  return opened;
#else
  return store::open_remote({{"127.0.0.1", site.port}}, site.folder + '/' + config::kLocalCertificate);
#endif
}

}  // namespace clus::engine
