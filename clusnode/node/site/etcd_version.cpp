#include "node/site/etcd_version.hpp"

#include <charconv>

namespace clus::node {
namespace {

// The oldest versions that etcd's maintainers recommend for production. Earlier ones can lose acknowledged writes.
constexpr EtcdVersion kOldestEtcd{3, 4, 22}, kFirstSound35{3, 5, 6};
// The oldest etcd 3.5 from which an upgrade to 3.6 is safe: it repairs the member list that 3.6 reads from the
// database.
constexpr EtcdVersion kLastStopBefore36{3, 5, 26};

std::string by_way_of(const std::string& from, const std::string& next) {
  return from + ", and etcd can be upgraded only one minor version at a time. Upgrade all voters to etcd " + next +
         " first.";
}

}  // namespace

std::string EtcdVersion::series() const { return std::to_string(major) + '.' + std::to_string(minor); }
std::string EtcdVersion::text() const { return series() + '.' + std::to_string(patch); }

std::optional<EtcdVersion> parse_etcd_version(std::string_view text) {
  EtcdVersion version;
  for (int* const number : {&version.major, &version.minor, &version.patch}) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *number);
    if (error != std::errc() || *number < 0 || *number > 9'999) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (number == &version.patch) break;
    if (!text.starts_with('.')) return std::nullopt;
    text.remove_prefix(1);
  }
  return version;
}

// Returns the flags for this etcd version. The snapshot flags limit etcd's memory, which holds the Raft entries since
// the last snapshot, plus 5,000 catch-up entries by default.
std::vector<std::string> flags_for(const EtcdVersion& version) {
  const std::string young = version < EtcdVersion{3, 6, 0} ? "--experimental-" : "--";
  std::vector<std::string> flags = {
      // Peers are authenticated by the site's certificate authority, not by their source address.
      young + "peer-skip-client-san-verification",
      "--snapshot-count=1000",
      "--max-wals=2",
  };
  if (version >= EtcdVersion{3, 5, 14}) flags.push_back(young + "snapshot-catchup-entries=1000");
  if (version < EtcdVersion{3, 8, 0}) flags.emplace_back("--max-snapshots=2");
  return flags;
}

// Returns false for etcd 3.4.28 to 3.5.12, whose gateway dials the Unix socket by an address that its own gRPC client
// rejects.
bool serves_socket(const EtcdVersion& version) {
  return version < EtcdVersion{3, 4, 28} || version >= EtcdVersion{3, 5, 13};
}

std::string objection_to(const EtcdVersion& version, const EtcdSurroundings& around) {
  const auto& [site, before, has_peers] = around;
  if (version < kOldestEtcd) return "A site needs etcd " + kOldestEtcd.text() + " or newer. Install that.";
  if (version.major != kOldestEtcd.major)
    return "This clusnode supports only etcd 3. Install that, or upgrade clusnode.";
  if (version.minor == kFirstSound35.minor && version < kFirstSound35)
    return "That version can lose changes when it crashes. Install etcd " + kFirstSound35.text() + " or newer.";
  if (site && version.minor < site->minor)
    return "The site runs etcd " + site->series() + ", and cannot be downgraded. Install etcd " + site->series() +
           " on this machine.";
  if (site && version.minor > site->minor + 1)
    return by_way_of("The site runs etcd " + site->series(), EtcdVersion{site->major, site->minor + 1}.series());
  if (!before || version.minor <= before->minor) return {};
  const std::string from = "This machine last ran etcd " + before->text();
  if (version.minor > before->minor + 1) return by_way_of(from, EtcdVersion{before->major, before->minor + 1}.series());
  if (has_peers && before->minor == kLastStopBefore36.minor && *before < kLastStopBefore36)
    return from + ", whose list of members etcd 3.6 may refuse. Upgrade all voters to etcd " +
           kLastStopBefore36.text() + " or a later 3.5 first.";
  return {};
}

}  // namespace clus::node
