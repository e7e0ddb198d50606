#include "sandbox/low_ports.hpp"

#include <fcntl.h>
#include <linux/nsfs.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <string>

#include "base/descriptor.hpp"

namespace clusctl::sandbox {

void open_low_ports(pid_t inside) {
  const clus::Descriptor network(open(("/proc/" + std::to_string(inside) + "/ns/net").c_str(), O_RDONLY | O_CLOEXEC));
  const clus::Descriptor owner(network ? ioctl(*network, NS_GET_USERNS) : -1);
  // Enter the sandbox's namespaces in a child, because a process cannot leave a user namespace again.
  const pid_t child = owner ? fork() : -1;
  if (child > 0) waitpid(child, nullptr, 0);
  if (child != 0) return;
  // Enter the sandbox's namespaces. This fails for our own user namespace, so the host's setting is never changed.
  if (setns(*owner, CLONE_NEWUSER) != 0 || setns(*network, CLONE_NEWNET) != 0) _exit(1);
  const int setting = open("/proc/sys/net/ipv4/ip_unprivileged_port_start", O_WRONLY | O_CLOEXEC);
  _exit(setting >= 0 && write(setting, "0", 1) == 1 ? 0 : 1);
}

}  // namespace clusctl::sandbox
