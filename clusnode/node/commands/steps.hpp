#pragma once
// Steps shared by the commands that add a machine to a site or remove it. Failures are thrown.
#include <chrono>
#include <functional>
#include <string>

#include "node/refusal.hpp"
#include "node/site/member.hpp"

namespace clus::node {

// A Refusal that insist() does not retry, because waiting would not help.
struct FinalRefusal : Refusal {
  using Refusal::Refusal;
};

void say(const std::string& line);

// Retries `step` until it throws no Refusal, printing "Waiting until `awaited`" after 2 seconds. Throws after `limit`,
// or at once if the etcd process `member` exits.
void insist(const std::string& awaited, std::chrono::seconds limit, const std::function<void()>& step,
            Member* member = nullptr);

ProcessLock lock_commands(const Files& files);
std::string new_id();

// Fills in defaults for the machine's settings, gives the machine a new ID, and rejects invalid options.
void complete(const Files& files, Settings& settings);

bool make_missing_key(const Files& files);  // creates the site key if it is missing, and returns whether it did
net::SiteKeys keys_of(const Files& files);
Tls tls_of(const Files& files, const Settings& settings);

// Checks that the daemon's port is free, and for a voter that etcd is usable: a new voter that cannot start would cost
// the site a vote. Stores etcd's full path in `settings`, if etcd is found.
void check_can_run(Settings& settings, const Tls& tls);

void await_member(Member& member, const Settings& settings, const Tls& tls);
void finish(const Files& files, Settings& settings);  // saves the machine as joined, and configures local clients

// Makes `settings` describe a new site that has only this machine.
void be_first_machine(Settings& settings, const std::string& site_id);
// Creates the site that `settings` describes, after deleting any previous state. `fill` stores its initial data. The
// caller must clean up after a failure.
void make_site(const Files& files, Settings& settings, const std::function<void(store::Store&)>& fill = {});

// Returns whether an init, restore or recover is unfinished on this machine.
bool is_founding(const Settings& settings);
bool is_recovering(const Files& files, const Settings& settings);
[[noreturn]] void refuse_unfinished(const Files& files, const Settings& settings);
void refuse_if_unfinished(const Files& files);
Settings load_joined(const Files& files);
void refuse_stray_data(const Files& files);

void delete_state(const Files& files);  // deletes the etcd data, the local replica and other runtime files
void delete_data(const Files& files);   // like delete_state(), and also deletes the settings

// Paths for the etcd data of a site that a restore has replaced, and for a recovery's working copy and backup.
// "clusnode leave" deletes the first two.
inline Path replaced_member_data(const Files& files) { return files.data() / "etcd.replaced"; }
inline Path salvage_folder(const Files& files) { return files.data() / "etcd.salvage"; }
inline Path salvaged_state(const Files& files) { return files.data() / "salvaged.backup"; }

}  // namespace clus::node
