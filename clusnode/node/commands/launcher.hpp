#pragma once
// Starts and stops the daemon, through systemd if its units are installed, and otherwise as a background process.
// Failures are thrown.
#include <chrono>

#include "node/host/files.hpp"

namespace clus::node {

// Starts the daemon unless it is running, and waits until it responds. Under systemd, also enables it at boot.
void start_daemon(const Files& files);

// Waits up to `limit` until the daemon serves clients, which requires an etcd majority. Returns false on timeout.
bool await_service(const Files& files, std::chrono::seconds limit);

// Waits up to 10 seconds until the stored list of etcd voters, which determines real clusters' quorum, is up to date.
void await_voters(const Files& files);

// Restarts the daemon, or starts it if it is stopped. Resources keep running, and so does etcd under systemd.
void restart_daemon(const Files& files);

void stop_member_unit(const Files& files);  // stops etcd's unit; without systemd, etcd exits with the daemon

// Stops the resource runner, and then the daemon and etcd. The runner needs the daemon to move its groups away.
void stop_daemon(const Files& files);
void retire_daemon(const Files& files);  // like stop_daemon(), and also disables the start at boot

}  // namespace clus::node
