#include "node/runner/site_line.hpp"

#include <thread>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "node/commands/site_state.hpp"
#include "node/daemon/alive_key.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/fallback_addresses.hpp"
#include "node/site/lineage.hpp"
#include "node/site/member.hpp"
#include "node/site/rebased_store.hpp"
#include "node/site/standing.hpp"
#include "node/site/stored_voters.hpp"
#include "node/site/voters.hpp"
#include "store/etcd/etcd_owners.hpp"
#include "store/etcd/etcd_store.hpp"
#include "store/etcd/messages.hpp"

namespace clus::node {
namespace {

// Short timeouts, so that a lease renewal sent to a dead etcd leader is resent soon after the election.
constexpr store::etcd::Timing kTimingOfRunner{
    .silence = std::chrono::milliseconds(150), .proof = std::chrono::milliseconds(700), .is_polled = true};

std::optional<ClockSetting> clock_setting_of(const Files& files) {
  try {
    return parse_clock_setting(read_file(files.clock()).value_or(""));
  } catch (const Refusal&) {
    return std::nullopt;
  }
}

}  // namespace

SiteLine::SiteLine(const Files& files)
    : files_(files),
      settings_(load_settings(files)),
      tls_(must(net::make_tls(identity_of(must(net::read_site_keys(files.site_key())), settings_)))),
      members_(std::make_shared<store::etcd::Members>(members_for_daemon(files, settings_, tls_), kTimingOfRunner)),
      origin_(rebase(store::open_etcd(members_).store, base_of(settings_.roster.id))),
      copy_(open_copy(files, origin_)),
      clock_([this] { return clock_setting_of(files_); }) {}

Result<store::TxnResult> SiteLine::repeat(const store::Txn& txn) {
  const auto reply = members_->ask_for(store::etcd::TxnRequest{txn}, true);
  if (!reply) return reply.error();
  return store::etcd::txn_answer(txn, reply->body, reply->format);
}

Result<store::TxnResult> SiteLine::send_to(const net::Address& member, const store::Txn& txn,
                                           const std::function<bool()>& is_awaited) {
  using namespace std::chrono_literals;
  store::etcd::Connection line(member);
  const net::Deadline deadline = net::Clock::now() + 2s;
  if (!line.connect(deadline) || !line.post(store::etcd::TxnRequest{txn}, deadline)) return Error::Unavailable;
  while (is_awaited()) {
    const auto answer = line.answer(net::Clock::now() + 200ms);
    if (answer && answer->status == 200) return store::etcd::txn_answer(txn, answer->body, line.format());
    if (answer.error() != Error::WaitTimeout) break;
  }
  return Error::OutcomeUnknown;
}

model::Assignment SiteLine::find_resource(const std::string& name) {
  for (const model::Assignment& each : must(model::read_possible_assignments(context(), self().name)))
    if (same_folded(each.name, name)) return each;
  throw Refusal("Resource \"" + printable(name) + "\" is not a real resource of this machine's cluster.");
}

bool SiteLine::is_alive(const std::string& machine) {
  return !must(origin_->range({.key = model::keys::alive(machine)})).kvs.empty();
}

bool SiteLine::renews_heartbeat(const std::string& machine) {
  // Check that the heartbeat key outlives two successive etcd leases of its own lifetime. A local clock would not do,
  // because an election extends all etcd leases. One would not do, because leases that expire during a stall are
  // revoked in any order.
  for (int lifetimes = 0; lifetimes < 2; ++lifetimes) {
    if (!is_alive(machine)) return false;
    const std::string timer = std::string(store::etcd::kOwners) + make_guid(clock_, random_);
    must(store::etcd::Lease::take(members_, {.key = timer}, kLeaseTime))->let_run_out();
    while (is_alive(machine) && !must(origin_->range({.key = timer})).kvs.empty())
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  return is_alive(machine);
}

// Returns which voters are up, by querying those that the stored voter list shows as up. That list lags by seconds, but
// is needed because learners and members with a stalled disk also answer status queries.
model::SiteVoters SiteLine::ask_voters_but(const std::string& spared) {
  Settings asked = settings_;
  asked.roster = must(read_roster(*origin_));
  model::SiteVoters voters = stored_voters(*origin_);
  if (voters.all.empty())
    for (const Machine& each : asked.roster.voters()) voters.all.push_back(each.name);
  std::erase_if(asked.roster.machines, [&](const Machine& each) {
    return !each.votes || !voters.is_up(each.name) || same_folded(each.name, spared);
  });
  voters.down = voters_down(asked, tls_);
  for (const std::string& each : voters.all)
    if (asked.roster.find(each) == nullptr) voters.down.push_back(each);
  return voters;
}

void SiteLine::keep_members() {
  Settings settings = load_settings(files_);
  if (settings.roster.id != settings_.roster.id) throw std::runtime_error("This machine is in another site now.");
  settings.self.votes = has_vote(files_, settings);
  const std::vector<net::Address> members = members_for_daemon(files_, settings, tls_);
  const bool is_away = settings.self.votes && members_->current() != members.front();
  use_fallback_addresses(files_);
  members_->use(members, is_away && keeps_up(members.front()));
}

}  // namespace clus::node
