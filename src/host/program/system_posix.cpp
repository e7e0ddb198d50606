#include <dlfcn.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "host/program/system.hpp"

namespace clus::host::system {
namespace {

constexpr int kChannel = 3;
const pid_t first_parent = getppid();

}  // namespace

std::intptr_t prepare(std::intptr_t channel) {
  dup2(static_cast<int>(channel), kChannel);
  fcntl(kChannel, F_SETFD, FD_CLOEXEC);
  const int nothing = open("/dev/null", O_RDONLY);
  if (nothing > STDIN_FILENO) {
    dup2(nothing, STDIN_FILENO);
    close(nothing);
  }
#if defined(SYS_close_range)
  syscall(SYS_close_range, kChannel + 1u, ~0u, 0u);
#endif
  signal(SIGPIPE, SIG_IGN);  // make writes to a closed pipe fail, as on Windows
  std::setvbuf(stdout, nullptr, _IONBF, 0);
  return kChannel;
}

void set_variable(const std::string& name, const std::string& value) { setenv(name.c_str(), value.c_str(), 1); }

// Returns whether the parent process has exited. Waiting for EOF on the socket is not enough, because a fork of the
// parent can keep it open.
bool is_orphan() { return getppid() != first_parent; }

Result<void*> load(const std::string& file) {
  // Load resutils now, through clushost's library search path. The resource DLL's own search path may not find it.
  dlopen("libresutils.so.1", RTLD_NOW);
  const std::string path = file.starts_with('/') ? file : "./" + file;
  if (void* const library = dlopen(path.c_str(), RTLD_NOW)) return library;
  return cause::keep(from_win32(126), "The resource DLL cannot be loaded: " + printable(dlerror()) + ".");
}

Function find(void* library, const std::string& name, int) {
  return reinterpret_cast<Function>(dlsym(library, name.c_str()));
}

Function find_in_clusapi(const char* name) { return find(RTLD_DEFAULT, name, 0); }

bool is_signalled(Event event) {
  pollfd wanted{static_cast<int>(event), POLLIN, 0};
  return poll(&wanted, 1, 0) > 0;
}

void end() {
  if (getpgrp() == getpid()) kill(0, SIGKILL);
  _exit(0);
}

}  // namespace clus::host::system
