#pragma once
// Starts and stops the daemon: as units where systemd runs and knows them, else as a process in the background. Failures are thrown.
#include <chrono>

#include "node/host/files.hpp"

namespace clus::node {

// Returns when the daemon answers. Under systemd it also starts with the machine from now on.
void start_daemon(const Files& files);

// Returns whether the daemon has come to serve programs in time. That takes a majority.
bool await_service(const Files& files, std::chrono::seconds limit);

// Returns when real clusters can know the present voters, or after a few seconds.
void await_voters(const Files& files);

// Leaves the runner alone, and under systemd etcd, too. A daemon that does not run is started.
void restart_daemon(const Files& files);

void stop_member_unit(const Files& files);  // where there is none, the member ends with the daemon

// These end the runner first, which needs the daemon to hand its groups over.
void stop_daemon(const Files& files);
void retire_daemon(const Files& files);  // it does not start with the machine any more, either

}  // namespace clus::node
