#include "node/host/settings.hpp"

#include <ifaddrs.h>
#include <netdb.h>
#include <unistd.h>

#include "base/ip_address.hpp"
#include "node/refusal.hpp"
#include "runner/permissions/json_file.hpp"

namespace clus::node {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Settings, format, self, listen, etcd, group, has_joined, roster)

net::Address Settings::address_of(const Machine& machine, std::uint16_t port, const Tls& tls) const {
  const std::string own = listen.empty() ? "127.0.0.1" : listen;
  return {.host = machine.id == self.id ? own : machine.host, .port = port, .tls = tls, .certified_as = site_name()};
}

std::vector<net::Address> Settings::listeners(const Tls& tls) const {
  std::vector<net::Address> found = {{listen, self.port, tls}};
  // Also listen on loopback, where programs under Wine connect.
  if (!listen.empty() && !listen.starts_with("127.")) found.push_back({"127.0.0.1", self.port, tls});
  return found;
}

std::vector<net::Address> Settings::members(const Tls& tls) const {
  std::vector<net::Address> found;
  for (const Machine& voter : roster.voters())
    found.insert(voter.id == self.id ? found.begin() : found.end(), address_of(voter, voter.client_port(), tls));
  return found;
}

std::optional<Settings> find_settings(const Files& files) {
  const auto text = read_file(files.settings());
  if (!text) return std::nullopt;
  const std::string damaged =
      files.settings().string() + " is damaged. Correct it, or replace this machine like a lost one.";
  const auto json = runner::parse_json_file(*text);
  if (!json) throw Refusal(damaged + " " + in_words(json.error()));
  try {
    if (json->at("format") != Settings().format)
      throw Refusal(files.settings().string() + " was written by a newer clusnode.");
    auto settings = json->get<Settings>();
    if (settings.roster.voters().empty()) throw Refusal(damaged);
    return settings;
  } catch (const nlohmann::json::exception& e) {
    throw Refusal(damaged + " " + e.what());
  }
}

Settings load_settings(const Files& files) {
  auto settings = find_settings(files);
  if (!settings || !settings->has_joined) throw Refusal(kInNoSite);
  return *std::move(settings);
}

void save_settings(const Files& files, const Settings& settings) {
  write_file(files.settings(), nlohmann::json(settings).dump(2) + '\n', 0600);
}

net::Identity identity_of(const net::SiteKeys& keys, const Settings& settings) {
  const Machine& self = settings.self;
  std::vector<std::string> hosts = {self.host, self.name, host_name(), "localhost", "127.0.0.1"};
  if (!settings.roster.id.empty()) hosts.push_back(settings.site_name());
  ifaddrs* interfaces = nullptr;
  if (::getifaddrs(&interfaces) == 0) {
    for (const ifaddrs* each = interfaces; each != nullptr; each = each->ifa_next) {
      char text[NI_MAXHOST];
      if (each->ifa_addr != nullptr &&
          ::getnameinfo(each->ifa_addr, sizeof(sockaddr_in6), text, sizeof text, nullptr, 0, NI_NUMERICHOST) == 0)
        hosts.emplace_back(text);
    }
    ::freeifaddrs(interfaces);
  }
  std::erase_if(hosts, [](const std::string& host) { return !parse_ip(host) && !is_host_name(host); });
  return must(net::machine_identity(keys, self.name, hosts));
}

std::string host_name() {
  char name[256] = {};
  return ::gethostname(name, sizeof name - 1) == 0 ? name : "";
}

}  // namespace clus::node
