#include "node/daemon/network_watch.hpp"

#include <poll.h>
#include <sys/eventfd.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/log.hpp"
#include "model/ground/keys.hpp"
#include "node/daemon/interface_row.hpp"
#include "node/daemon/subnet_watch.hpp"
#include "node/refusal.hpp"
#include "runner/network/file_calls.hpp"

namespace clus::node {
namespace {

using ProbeClock = std::chrono::steady_clock;
constexpr std::chrono::milliseconds kProbeRound{500}, kRoundWithoutProbes{1'000};

// Implements NetworkFacts with netlink and the local replica. Caches the neighbour table, so create one per probe
// round.
class KernelAndSite final : public NetworkFacts {
 public:
  explicit KernelAndSite(store::Store& copy) : copy_(copy) {}

  const std::vector<runner::network::Neighbour>& neighbours() override {
    if (!neighbours_) neighbours_ = runner::network::Netlink().neighbours();
    return *neighbours_;
  }
  std::set<IpAddress> gateways() override {
    const std::set<runner::Ip> all = runner::network::Netlink().gateways();
    return {all.begin(), all.end()};
  }
  std::set<IpAddress> local_addresses() override {
    std::set<IpAddress> all;
    for (const auto& each : runner::network::Netlink().addresses()) all.insert(each.address);
    return all;
  }
  bool is_alive(const std::string& machine) override {
    const auto found = copy_.range({.key = model::keys::alive(machine)});
    return found && !found->kvs.empty();
  }

 private:
  store::Store& copy_;
  std::optional<std::vector<runner::network::Neighbour>> neighbours_;
};

class NetworkRounds {
 public:
  explicit NetworkRounds(const NetworkWatch::Inputs& inputs) : in_(inputs) {}

  // Waits for a probe datagram, a netlink event or the next round, and handles it.
  void step(const Descriptor& stop) {
    if (!news_) news_.emplace();
    std::vector<pollfd> sources{{*stop, POLLIN, 0}, {news_->descriptor(), POLLIN, 0}};
    for (const auto& [address, watch] : watches_) sources.push_back({watch.descriptor(), POLLIN, 0});
    const auto rest = std::chrono::ceil<std::chrono::milliseconds>(next_round_ - ProbeClock::now());
    ::poll(sources.data(), sources.size(), static_cast<int>(std::max<std::int64_t>(rest.count(), 0)));
    if (sources[0].revents != 0) return;
    auto source = sources.begin() + 2;
    for (auto& [address, watch] : watches_)
      if ((source++)->revents != 0) watch.receive();
    const bool has_news = sources[1].revents != 0 && news_->take([](int) { return true; });
    is_outdated_ = is_outdated_ || has_news;
    if (ProbeClock::now() >= next_round_)
      round();
    else if (has_news && in_.is_current())
      publish();
  }

 private:
  // Ends one probe round, begins the next, and publishes the results. Discards them while the machine is cut off from
  // the site, because they would be stale by the time they could be published.
  void round() {
    const auto now = ProbeClock::now();
    const auto lasted = std::chrono::ceil<std::chrono::milliseconds>(now - std::exchange(last_round_, now));
    next_round_ = now + kProbeRound;
    KernelAndSite around(in_.copy);
    for (auto& [address, watch] : watches_) watch.end_round(around, static_cast<std::uint32_t>(lasted.count()));
    const bool is_current = in_.is_current();
    if (is_current) read_site();
    if (has_rows_) follow_kernel();
    for (auto& [address, watch] : watches_) {
      if (!is_current || !has_carrier(address)) watch.restart();
      if (has_carrier(address)) watch.begin_round(peers_, around);
    }
    next_round_ = ProbeClock::now() + (has_rows_ ? kProbeRound : kRoundWithoutProbes);
    if (is_current) publish();
  }

  bool has_carrier(const IpAddress& address) const {
    return std::ranges::any_of(own_, [&](const auto& each) { return each.address == address && each.has_carrier; });
  }

  void read_site() {
    auto rows = in_.copy.range(store::below(std::string(model::keys::kInterfaces)));
    if (!rows) return;
    std::vector<store::Revision> revisions;
    for (const store::Kv& row : rows->kvs) revisions.push_back(row.mod_rev);
    if (revisions == revisions_) return;
    const auto roster = read_roster(in_.copy);
    if (!roster) return;
    revisions_ = std::move(revisions);
    has_rows_ = !rows->kvs.empty();
    others_.clear();
    for (const store::Kv& row : rows->kvs) {
      const auto record = model::decode(row.value);
      const Machine* const machine = record ? roster->find(record->name) : nullptr;
      const auto addresses = machine ? model::decode_interfaces(*record) : std::nullopt;
      if (!addresses) continue;
      if (machine->name == in_.settings.self.name)
        published_ = *addresses;
      else
        for (const model::MachineAddress& each : *addresses) others_.push_back({machine->name, machine->port, each});
    }
    choose_peers();
  }

  // Selects the other machines' addresses to probe. Omits addresses that this machine also has, such as that of a
  // container bridge.
  void choose_peers() {
    peers_ = others_;
    std::erase_if(peers_, [&](const PeerAddress& peer) {
      return std::ranges::any_of(own_, [&](const auto& each) { return each.address == peer.published.address; });
    });
  }

  // Rereads this machine's addresses if they have changed, and keeps one SubnetWatch per adapter and subnet, on its
  // first address.
  void follow_kernel() {
    if (!is_outdated_) return;
    own_ = read_own_addresses();
    is_outdated_ = false;
    choose_peers();
    std::set<std::tuple<std::string, IpAddress, std::uint32_t>> subnets;
    std::map<IpAddress, SubnetWatch> kept;
    for (const model::MachineAddress& each : own_) {
      if (!subnets.emplace(each.adapter, network_of(each.address, each.prefix), each.prefix).second) continue;
      if (auto known = watches_.extract(each.address); known && known.mapped().is_for(each))
        kept.insert(std::move(known));
      const bool answers = in_.settings.listen.empty() || listens_on(each.address);
      const auto watch = kept.try_emplace(each.address, each, in_.settings.self.port, answers, published_for(each));
      if (!each.has_carrier) watch.first->second.restart();
    }
    watches_ = std::move(kept);
  }

  bool listens_on(const IpAddress& address) const {
    const auto listen = parse_ip(in_.settings.listen);
    return listen && (*listen == address || listen->bytes == IpAddress{}.bytes);
  }

  model::ProbeResults published_for(const model::MachineAddress& own) const {
    const auto found = std::ranges::find(published_, own.address, &model::MachineAddress::address);
    return found == published_.end() ? model::ProbeResults() : found->probes.value_or(model::ProbeResults());
  }

  void publish() {
    publish_interfaces(in_.settings.self.name, in_.copy, in_.origin, [this] {
      follow_kernel();
      std::vector<model::MachineAddress> all = own_;
      for (model::MachineAddress& each : all)
        if (const auto watch = watches_.find(each.address); watch != watches_.end())
          each.probes = watch->second.results();
      return all;
    });
  }

  const NetworkWatch::Inputs& in_;
  std::optional<runner::network::LinkNews> news_;
  ProbeClock::time_point last_round_ = ProbeClock::now(), next_round_ = last_round_;
  bool is_outdated_ = true;  // whether own_ must be reread from the kernel
  bool has_rows_ = false;
  std::vector<store::Revision> revisions_;  // revisions of the interface rows at the last read
  std::vector<model::MachineAddress> own_, published_;
  std::vector<PeerAddress> others_, peers_;
  std::map<IpAddress, SubnetWatch> watches_;
};

void watch_networks(const std::stop_token& token, const NetworkWatch::Inputs& inputs, const Descriptor& stop) {
  const std::stop_callback wake(token, [&] { ::eventfd_write(*stop, 1); });
  NetworkRounds rounds(inputs);
  for (std::string told; !token.stop_requested();) {
    try {
      rounds.step(stop);
    } catch (const std::exception& e) {
      if (std::exchange(told, e.what()) != e.what()) log::warning(told);
      pollfd pause{*stop, POLLIN, 0};
      ::poll(&pause, 1, static_cast<int>(kProbeRound.count()));
    }
  }
}

}  // namespace

NetworkWatch::NetworkWatch(Inputs inputs)
    : thread_(watch_networks, std::move(inputs),
              Descriptor(runner::network::checked(::eventfd(0, EFD_CLOEXEC), "eventfd"))) {}

}  // namespace clus::node
