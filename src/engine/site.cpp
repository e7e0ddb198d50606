#include "engine/site.hpp"

#include <cstdio>

#include "base/following_clock.hpp"
#include "store/copy/copy_store.hpp"
#include "store/remote/remote_store.hpp"

namespace clus::engine {
namespace {

[[maybe_unused]] std::optional<ClockSetting> read_clock_setting(const std::string& file) {
  std::FILE* const input = std::fopen(file.c_str(), "re");
  if (input == nullptr) return std::nullopt;
  char text[64];
  const std::size_t size = std::fread(text, 1, sizeof text, input);
  std::fclose(input);
  return parse_clock_setting({text, size});
}

}  // namespace

store::Opened open_site(const config::Site& site) {
  std::vector<net::Address> daemons;
  for (const config::Endpoint& machine : site.machines) daemons.push_back({machine.host, machine.port});
  if (!daemons.empty()) return store::open_remote(std::move(daemons), site.certificate);
#if defined(__linux__)
  store::Opened opened = store::open_remote({{.socket = site.folder + '/' + config::kDaemonSocket}}, {});
#if !defined(CLUS_SYSTEM_SQLITE)  // reading the replica relies on SQLite internals, which an update may change
  opened.store = store::make_copy_store(site.folder + '/' + config::kCopyFolder, std::move(opened.store));
#endif
  opened.clock = std::make_unique<FollowingClock>(
      [file = site.folder + '/' + config::kClockFile] { return read_clock_setting(file); });
  return opened;
#else
  return store::open_remote({{"127.0.0.1", site.port}}, site.folder + '/' + config::kLocalCertificate);
#endif
}

}  // namespace clus::engine
