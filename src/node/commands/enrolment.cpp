#include "node/commands/enrolment.hpp"

#include <iostream>

#include "base/guid.hpp"
#include "base/ip_address.hpp"
#include "model/names.hpp"
#include "net/server/http_server.hpp"
#include "node/commands/launcher.hpp"
#include "node/host/programs.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/member.hpp"
#include "node/site/survey.hpp"
#include "store/etcd/etcd_store.hpp"

namespace clus::node {
namespace {

using namespace std::chrono_literals;

void say(const std::string& line) { std::cout << line << std::endl; }

// Repeats a step until it is not refused, and says what it waits for if that takes a moment. `member` has to run meanwhile.
void insist(const std::string& awaited, std::chrono::seconds limit, const std::function<void()>& step,
            Member* member = nullptr) {
  const auto worth_telling = net::Clock::now() + 2s;
  bool is_told = false;
  std::string why_not;
  const bool done = soon(limit, [&] {
    if (member != nullptr) member->require_running();
    try {
      step();
      return true;
    } catch (const Refusal& refusal) {
      why_not = refusal.what();
    }
    if (net::Clock::now() >= worth_telling && !std::exchange(is_told, true)) say("Waiting until " + awaited + ".");
    return false;
  });
  if (!done) throw Refusal("Gave up waiting until " + awaited + ". The last answer: " + why_not);
}

ProcessLock lock_commands(const Files& files) {
  make_folder(files.data(), 0700);
  return {files.command_lock(), "Another init, join or leave runs on this machine."};
}

std::string new_id() {
  SystemRandom random;
  return make_guid(SystemClock(), random);
}

// Fills in what the operator has left open, and refuses what cannot work.
void complete(const Files& files, Settings& settings) {
  Machine& self = settings.self;
  if (self.name.empty()) self.name = host_name();
  if (self.host.empty()) self.host = host_name();
  std::string reason;
  const auto name = model::check_name(self.name, reason);
  if (!name)
    throw Refusal("\"" + self.name + "\" cannot be the name of a machine: " + reason + ". Choose another --name.");
  if (!parse_ip(self.host) && !is_host_name(self.host))
    throw Refusal("--address " + self.host + " is neither a host name nor a numeric address.");
  if (settings.listen == "0.0.0.0" || settings.listen == "::") settings.listen.clear();
  if (!settings.listen.empty() && !parse_ip(settings.listen))
    throw Refusal("--listen " + settings.listen + " is no numeric address.");
  if (Path(settings.etcd).has_parent_path()) settings.etcd = absolute(Path(settings.etcd));
  self.name = *name;
  self.id = new_id();
  self.joined_ms = SystemClock().now();
  check_programs_can_be_served(files, settings);
}

net::SiteKeys keys_of(const Files& files) { return must(net::read_site_keys(files.site_key())); }

Tls tls_of(const Files& files, const Settings& settings) {
  return must(net::make_tls(identity_of(keys_of(files), settings)));
}

// A voter whose daemon then fails to start would cost the site a vote.
void check_can_run(const Settings& settings, const Tls& tls) {
  net::HttpServer probe([](const net::Request&, const net::Reply&) {}, {.handlers = 1});
  for (const net::Address& address : settings.listeners(tls)) must(probe.listen(address));
  if (settings.self.votes && !succeeds({settings.etcd, "--version"}, -1))
    throw Refusal("The program " + settings.etcd +
                  " cannot be run. Install the package etcd-server, or name the program with --etcd.");
}

// The members that stay when this machine goes, or that were there before it came.
std::vector<net::Address> members_beside(Settings settings, const Machine& machine, const Tls& tls) {
  std::erase_if(settings.roster.machines, [&](const Machine& each) { return each.id == machine.id; });
  return settings.members(tls);
}

void await_member(Member& member, const Settings& settings, const Tls& tls) {
  const net::Address own = settings.members(tls).front();
  insist(
      "etcd runs on this machine", 60s, [&] { confirm_majority(own); }, &member);
}

// The member goes first: a machine that is in the roster without one can be removed again.
void take_out(const Settings& settings, const Machine& machine, const Tls& tls) {
  Roster(settings.roster).dismiss(machine);
  const std::vector<net::Address> others = members_beside(settings, machine, tls);
  MemberList list(others);
  if (machine.votes)
    insist("a majority of the other voters has been connected for 5 seconds", 20s,
           [&] { list.remove(peer_url(machine)); });
  const store::Opened site = store::open_etcd(others);
  change_roster(*site.store, [&](Roster& roster) { roster.dismiss(machine); });
  if (const std::string cluster = cluster_of(*site.store, machine.name); !cluster.empty())
    say("The node " + machine.name + " stays in the cluster " + cluster +
        ", and is Down until a machine of that name joins. To remove it, run on a machine of the site: clusctl "
        "--cluster " +
        cluster + " node evict " + machine.name);
}

void delete_data(const Files& files) {
  for (const Path& path : {files.settings(), files.member_data(), files.member_identity(), files.member_authorities(),
                           files.member_socket(), files.copy(), files.local_certificate(), files.name(), files.clock()})
    remove_all(path);
}

void refuse_stray_data(const Files& files) {
  if (has_member_data(files))
    throw Refusal(files.member_data().string() +
                  " has the data of an earlier site. Move it away, or delete it with \"clusnode leave --force\".");
}

void finish(const Files& files, Settings& settings) {
  settings.has_joined = true;
  save_settings(files, settings);
  direct_programs_to_site(files, settings);
}

void stay(const Files& files, const Settings& settings) {
  direct_programs_to_site(files, settings);
  say("This machine is " + settings.self.name + " of the site " + settings.roster.id + " already, and stays as it is.");
}

// `member` is the caller's, so that it still votes while a failed join is undone.
void become_voter(const Files& files, const Settings& settings, const Tls& tls, std::optional<Member>& member) {
  const Machine& self = settings.self;
  MemberList list(members_beside(settings, self, tls));
  FirstStart first;
  if (!has_member_data(files)) {
    insist("all voters have been connected for 5 seconds, and no other machine joins", 60s,
           [&] { first.members = list.add_learner(self.name, peer_url(self)); });
  }
  member.emplace(
      prepare_member(files, settings, keys_of(files), has_member_data(files) ? std::nullopt : std::optional(first)));
  insist(
      "the other voters reach " + peer_url(self) + " and have sent it the state", 60s,
      [&] { list.promote(peer_url(self)); }, &*member);
  await_member(*member, settings, tls);
}

Roster roster_at(const config::Endpoint& other, const Tls& tls) {
  const net::Address daemon{other.host, other.port, tls};
  insist("the daemon at " + net::text_of(daemon) + " answers", 20s, [&] {
    const Status connected = net::HttpConnection(daemon).connect(net::Clock::now() + 3s);
    if (connected.error() == Error::WaitTimeout) throw Refusal("none.");
    if (connected.error() == Error::HostNodeNotAvailable) must(connected);
  });
  try {
    return ask_json(daemon, kRosterTarget);
  } catch (const Refusal& refusal) {
    throw Refusal(refusal.what() + (" All machines of a site need the same " + Files().site_key().string() + "."));
  }
}

Roster newest_roster(const Settings& settings, const Tls& tls) {
  const auto roster = read_roster(*store::open_etcd(settings.members(tls)).store);
  if (roster.error() == Error::Unavailable)
    throw Refusal(
        "No majority of the site's voters answers, so no machine can leave. Bring the voters back first. A site that "
        "has lost its majority for good has lost its clusters: \"clusnode leave --force\" deletes it.");
  return must(roster);
}

void clear_machine(const Files& files) {
  retire_daemon(files);
  delete_data(files);
  direct_programs_away(files);
}

}  // namespace

void found_site(const Files& files, Settings settings) {
  const ProcessLock lock = lock_commands(files);
  const auto before = find_settings(files);
  if (before && before->has_joined) return stay(files, *before);
  if (before && before->roster.machines.front().id != before->self.id)
    throw Refusal("A join of this machine has not come to its end. Repeat it, or run \"clusnode leave\".");
  if (before) delete_data(files);
  refuse_stray_data(files);
  complete(files, settings);
  if (!exists(files.site_key())) {
    make_folder(files.site_key().parent_path(), 0755);
    must(net::create_site_key(files.site_key()));
  }
  const Tls tls = tls_of(files, settings);
  settings.roster.id = new_id();
  settings.roster.admit(settings.self);
  settings.self = settings.roster.machines.front();
  check_can_run(settings, tls);
  save_settings(files, settings);
  try {
    Member member(prepare_member(files, settings, keys_of(files),
                                 FirstStart{settings.self.name + '=' + peer_url(settings.self), true}));
    await_member(member, settings, tls);
    change_roster(*store::open_etcd(settings.members(tls)).store, [&](Roster& roster) { roster = settings.roster; });
  } catch (const Refusal&) {
    delete_data(files);
    throw;
  }
  finish(files, settings);
  const Machine& self = settings.self;
  say(self.name + " is the first machine of the site " + settings.roster.id + ".");
  say("To add a machine, copy " + files.site_key().string() + " to it and run there: clusnode join " +
      (self.port == config::kDaemonPort ? self.host : net::text_of({self.host, self.port})));
}

void join_site(const Files& files, Settings settings, const config::Endpoint& other) {
  const ProcessLock lock = lock_commands(files);
  const auto before = find_settings(files);
  if (before && before->has_joined) return stay(files, *before);
  if (before) {
    settings = *before;
    say("The earlier join of " + settings.self.name + " goes on, with the options that it had.");
  } else {
    refuse_stray_data(files);
    complete(files, settings);
  }
  const Tls tls = tls_of(files, settings);
  if (!before || !before->roster.has(before->self)) settings.roster = roster_at(other, tls);
  if (members_beside(settings, settings.self, tls).empty())
    throw Refusal("An init of this machine has not come to its end. Repeat it, or run \"clusnode leave --force\".");
  Roster(settings.roster).admit(settings.self);
  save_settings(files, settings);
  if (!has_member_data(files)) {  // with it, the majority may depend on this member
    settings.roster = change_roster(*store::open_etcd(settings.members(tls)).store,
                                    [&](Roster& roster) { roster.admit(settings.self); });
  }
  settings.self = *settings.roster.find(settings.self.name);
  save_settings(files, settings);
  std::optional<Member> member;
  try {
    check_can_run(settings, tls);
    if (settings.self.votes) become_voter(files, settings, tls, member);
  } catch (const Refusal& refusal) {
    say(refusal.what());
    take_out(settings, settings.self, tls);
    member.reset();
    delete_data(files);
    throw Refusal("The join is undone. The site is as it was.");
  }
  finish(files, settings);
  say(settings.self.name + " has joined the site " + settings.roster.id +
      (settings.self.votes ? " as a voter." : ", without a vote."));
  if (settings.roster.voters().size() == 2) say("A site of two voters needs both. Add a third, so that one may fail.");
}

void leave_site(const Files& files) {
  const ProcessLock lock = lock_commands(files);
  auto settings = find_settings(files);
  if (!settings) throw Refusal(kInNoSite);
  const Tls tls = tls_of(files, *settings);
  settings->roster = newest_roster(*settings, tls);
  if (settings->roster.has(settings->self)) take_out(*settings, *settings->roster.find(settings->self.name), tls);
  clear_machine(files);
  say(settings->self.name + " has left the site. Delete " + files.site_key().string() + " unless it is to join again.");
}

void remove_machine(const Files& files, const std::string& name) {
  Settings settings = load_settings(files);
  if (same_folded(name, settings.self.name)) return leave_site(files);
  const Tls tls = tls_of(files, settings);
  settings.roster = newest_roster(settings, tls);
  const Machine* const machine = settings.roster.find(name);
  if (machine == nullptr) throw Refusal("The site has no machine named " + name + ". \"clusnode status\" lists them.");
  take_out(settings, *machine, tls);
  say(machine->name + " is no machine of the site any more.");
}

void forget_site(const Files& files) {
  const ProcessLock lock = lock_commands(files);
  clear_machine(files);
  say("This machine is in no site now. If the site goes on, remove the machine there with \"clusnode leave NAME\".");
}

}  // namespace clus::node
