#pragma once
// Protects the runner on a machine that is short of memory or descriptors. The processes of resources must not inherit
// that protection.

namespace clus::runner::processes {

// Raises this process's limit of open files, exempts it from the OOM killer, and locks its memory, as far as permitted.
void claim_precedence();

// Resets the scheduling priority, OOM score and limit of open files in a child before its exec. Only makes system
// calls.
void drop_precedence();

}  // namespace clus::runner::processes
