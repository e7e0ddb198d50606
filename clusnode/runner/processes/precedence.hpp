#pragma once
// What protects the runner on a machine that is short of time, memory or descriptors. Its programs get none of it.

namespace clus::runner::processes {

// Takes as much as the machine permits, for this process.
void claim_precedence();

// For a child before its exec. It only makes system calls.
void drop_precedence();

}  // namespace clus::runner::processes
