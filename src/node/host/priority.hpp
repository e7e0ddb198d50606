#pragma once
// etcd applies one transaction at a time, so all lease renewals wait behind a large one. With an ordinary share of
// overloaded cores, that can take longer than the lease timeout. Without CAP_SYS_NICE these functions do nothing.

namespace clus::node {

// Threads and programs that the calling thread starts inherit its priority.
void raise_thread_priority();

// With the kernel's autogroups, a thread's priority counts only within its session. Leaves alone a session that another
// process leads.
void raise_session_priority();

// Does both. The process must not have started a thread yet.
void raise_process_priority();

}  // namespace clus::node
