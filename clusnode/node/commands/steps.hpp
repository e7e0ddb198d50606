#pragma once
// The steps that the commands share which bring a machine into a site, or out of it. Failures are thrown.
#include <chrono>
#include <functional>
#include <string>

#include "node/refusal.hpp"
#include "node/site/member.hpp"

namespace clus::node {

// One that waiting does not mend.
struct FinalRefusal : Refusal {
  using Refusal::Refusal;
};

void say(const std::string& line);

// Repeats a step until it is not refused, and says what it waits for if that takes a moment. `member` has to run meanwhile.
void insist(const std::string& awaited, std::chrono::seconds limit, const std::function<void()>& step,
            Member* member = nullptr);

ProcessLock lock_commands(const Files& files);
std::string new_id();

// Fills in what the operator has left open, and refuses what cannot work.
void complete(const Files& files, Settings& settings);

bool make_missing_key(const Files& files);  // returns whether it was missing
net::SiteKeys keys_of(const Files& files);
Tls tls_of(const Files& files, const Settings& settings);

// A voter whose daemon then fails to start would cost the site a vote. Puts the full path of etcd into the settings.
void check_can_run(Settings& settings, const Tls& tls);

void await_member(Member& member, const Settings& settings, const Tls& tls);
void finish(const Files& files, Settings& settings);  // the machine has joined

// These make a site of this machine alone. The second deletes what it has of another, and leaves its work behind when it fails.
void be_first_machine(Settings& settings, const std::string& site_id);
void make_site(const Files& files, Settings& settings, const std::function<void(store::Store&)>& fill = {});

// What a command has left that did not come to its end.
bool is_founding(const Settings& settings);  // init, restore or recover
bool is_recovering(const Files& files, const Settings& settings);
[[noreturn]] void refuse_unfinished(const Files& files, const Settings& settings);
void refuse_if_unfinished(const Files& files);
Settings load_joined(const Files& files);
void refuse_stray_data(const Files& files);

void delete_state(const Files& files);  // all that the daemon and etcd have written
void delete_data(const Files& files);   // and the settings

// Of a site that was replaced, or is being replaced. A machine that leaves deletes the first two with the rest.
inline Path replaced_member_data(const Files& files) { return files.data() / "etcd.replaced"; }
inline Path salvage_folder(const Files& files) { return files.data() / "etcd.salvage"; }
inline Path salvaged_state(const Files& files) { return files.data() / "salvaged.backup"; }

}  // namespace clus::node
