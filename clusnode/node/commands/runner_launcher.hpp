#pragma once
// Starts and stops the runner: as a unit where systemd knows it, else in the background. Failures are thrown.
#include "node/host/files.hpp"

namespace clus::node {

// Does nothing without root's file. Under systemd the runner also starts with the machine from now on.
// `has_majority`: returns only when its shift is open, so that a cluster which is created next is real.
void start_runner(const Files& files, bool has_majority);

// These return when it has stopped its resources, and has ended.
void stop_runner(const Files& files);
void retire_runner(const Files& files);         // it does not start with the machine any more, either
void signal_runner_to_end(const Files& files);  // does not ask systemd

}  // namespace clus::node
