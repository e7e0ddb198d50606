#pragma once
// Starts and stops the daemon: as units where systemd runs and knows them, else as a process in the background. Failures are thrown.
#include "node/host/files.hpp"

namespace clus::node {

// Returns when the daemon answers. Under systemd it also starts with the machine from now on.
void start_daemon(const Files& files);

// Returns whether the daemon has come to serve programs within half a minute. That takes a majority.
bool await_service(const Files& files);

void stop_daemon(const Files& files);
void retire_daemon(const Files& files);  // it does not start with the machine any more, either

}  // namespace clus::node
