#pragma once
// Raises scheduling priorities. Without CAP_SYS_NICE these functions do nothing. A child may call them before its exec.

namespace clus::runner {

// Nice values for time-critical work.
enum class Priority {
  // For etcd and the renewal of leases. etcd applies one transaction at a time, so all renewals wait behind a large
  // one. At normal priority on overloaded cores, that can take longer than the lease timeout.
  Leases = -10,
  Guards = -20,  // for the process that kills a resource when the runner ends, so that load cannot delay the kill
};

// Raises the calling thread's priority. Threads and programs that it starts afterwards inherit the priority.
void raise_thread_priority(Priority priority);

// Raises the priority of this session's autogroup, because with autogroups a thread's priority counts only within its
// session. Does nothing unless this process leads the session.
void raise_session_priority(Priority priority);

// Raises the priority of both the calling thread and its session. The process must not have started another thread yet.
void raise_process_priority(Priority priority);

}  // namespace clus::runner
