#include "node/host/priority.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <fstream>

namespace clus::node {
namespace {

constexpr int kRaisedNice = -10;

}  // namespace

void raise_thread_priority() {
  if (::getpriority(PRIO_PROCESS, 0) > kRaisedNice) ::setpriority(PRIO_PROCESS, 0, kRaisedNice);
}

void raise_session_priority() {
  if (::getsid(0) == ::getpid()) std::ofstream("/proc/self/autogroup") << kRaisedNice;
}

void raise_process_priority() {
  raise_thread_priority();
  raise_session_priority();
}

}  // namespace clus::node
