#pragma once
// How a machine comes into a site, and out of it. Each function prints what it waits for, and throws a Refusal.
//
//   join:  remember the attempt --> enter the roster --> add a learner --> run it --> promote it --> has_joined
//                                         `-- without a vote --------------------------------------^
//
// A learner does not count for the majority, so a join that fails does no harm: it is undone. One that was killed goes on where it
// stood when it is called again. init and join do nothing on a machine that has joined, so a container can call them at each start.
// But join brings a machine whose site was replaced into the new one.
#include <string>

#include "node/host/settings.hpp"

namespace clus::node {

// `wanted` has what the operator has chosen. These leave it to the caller to start the daemon.
void found_site(const Files& files, Settings wanted);
void join_site(const Files& files, Settings wanted, const config::Endpoint& other);

// Makes a machine of the site a voter, in the steps of a join, while its daemon runs on. The second takes
// the vote away, while the runner runs on. Both change the number of voters first, unless `wanted_voters` is 0.
void take_free_vote(const Files& files, std::size_t wanted_voters);
void give_up_vote(const Files& files, std::size_t wanted_voters);

void leave_site(const Files& files);
void remove_machine(const Files& files, const std::string& name);  // one that cannot leave by itself

// Deletes what this machine has of its site, except for the key, and tells nobody.
void forget_site(const Files& files);

}  // namespace clus::node
