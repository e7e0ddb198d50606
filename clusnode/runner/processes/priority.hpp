#pragma once
// Scheduling priorities. Without CAP_SYS_NICE these functions do nothing. A child may call them before its exec.

namespace clus::runner {

// Nice values.
enum class Priority {
  // etcd applies one transaction at a time, so all renewals wait behind a large one. With an ordinary share of
  // overloaded cores, that can take longer than the lease timeout.
  Leases = -10,
  Guards = -20,  // the processes of a resource die only when their guard gets a processor
};

// Threads and programs that the calling thread starts inherit its priority.
void raise_thread_priority(Priority priority);

// With the kernel's autogroups, a thread's priority counts only within its session. Leaves alone a session that another
// process leads.
void raise_session_priority(Priority priority);

// Does both. The process must not have started a thread yet.
void raise_process_priority(Priority priority);

}  // namespace clus::runner
