#pragma once
// The commands that add a machine to a site or remove it. Each prints its progress, and throws a Refusal on failure.
//
//   join:  save the settings --> enter the machine list --> add an etcd learner --> run it --> promote it --> joined
//                                         `-- without a vote -------------------------------------------------^
//
// A learner does not count toward the majority, so a failed join is harmless, and is rolled back. Repeating a killed
// join resumes it. init and join do nothing on a machine that has joined, so a container can run them at each start. As
// an exception, join moves a machine from a site that was restored or recovered to the new site.
#include <string>

#include "node/host/settings.hpp"

namespace clus::node {

// found_site() implements "clusnode init", and join_site() "clusnode join", with the operator's options in `wanted`.
// The caller then starts the daemon.
void found_site(const Files& files, Settings wanted);
void join_site(const Files& files, Settings wanted, const config::Endpoint& other);

// take_free_vote() makes this machine an etcd voter, and give_up_vote() a non-voter, without stopping its resources.
// Both first set the site's number of voters, unless `wanted_voters` is 0.
void take_free_vote(const Files& files, std::size_t wanted_voters);
void give_up_vote(const Files& files, std::size_t wanted_voters);

void leave_site(const Files& files);
// Removes a machine, such as a lost one, from the site.
void remove_machine(const Files& files, const std::string& name);

// Implements "clusnode leave --force": deletes this machine's site data, except the site key, without informing the
// other machines.
void forget_site(const Files& files);

}  // namespace clus::node
