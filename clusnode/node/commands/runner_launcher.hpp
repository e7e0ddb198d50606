#pragma once
// Starts and stops the runner, the process that runs this machine's resources, through systemd or else in the
// background. Failures are thrown.
#include "node/host/files.hpp"

namespace clus::node {

// Starts the resource runner if the allowlist exists, and under systemd enables it at boot. With `has_majority`, waits
// until the runner holds its lease, because a cluster created earlier could be simulated.
void start_runner(const Files& files, bool has_majority);

// Stops the runner, and waits until it has stopped its resources and exited.
void stop_runner(const Files& files);
void retire_runner(const Files& files);         // like stop_runner(), and also disables the start at boot
void signal_runner_to_end(const Files& files);  // like stop_runner(), but by signals instead of through systemd

}  // namespace clus::node
