#include <fcntl.h>
#include <semaphore.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <thread>

#include "desktop.hpp"
#include "text.hpp"

namespace clusctl::ui {
namespace {

sem_t interrupts;

std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value ? value : "";
}

void tell_no_browser(const std::string& what, int error) {
  std::fprintf(stderr, "Cannot open a browser: %s: %s. Open the address yourself.\n", one_line(what).c_str(),
               std::strerror(error));
}

// The browser has a session of its own, so Ctrl+C does not end it. It gets none of the server's sockets.
void start_browser(std::string program, std::string file) {
  posix_spawnattr_t how;
  posix_spawnattr_init(&how);
  posix_spawnattr_setflags(&how, POSIX_SPAWN_SETSID);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
#if defined(__GLIBC__) && (__GLIBC__ > 2 || __GLIBC_MINOR__ >= 34)
  posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
#endif
  char* const words[] = {program.data(), file.data(), nullptr};
  pid_t child = 0;
  const int error = posix_spawnp(&child, program.c_str(), &files, &how, words, environ);
  posix_spawn_file_actions_destroy(&files);
  posix_spawnattr_destroy(&how);
  if (error != 0) return tell_no_browser(program, error);
  std::thread([child] { waitpid(child, nullptr, 0); }).detach();
}

}  // namespace

std::string open_browser(const std::string& address) {
  const std::string chosen = variable("BROWSER"), folder = variable("TMPDIR");
  if (chosen.empty() && variable("DISPLAY").empty() && variable("WAYLAND_DISPLAY").empty()) return {};
  const std::string suffix = ".html", text = signpost_to(address);
  std::string path = (folder.starts_with('/') ? folder : "/tmp") + "/clusctl-ui-XXXXXX" + suffix;
  const int file = mkstemps(path.data(), static_cast<int>(suffix.size()));  // for its owner alone
  if (file < 0) {
    tell_no_browser(path, errno);
    return {};
  }
  if (write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size()))
    start_browser(chosen.empty() ? "xdg-open" : chosen, path);
  else
    tell_no_browser(path, errno);
  close(file);
  return path;
}

void remove_signpost(const std::string& path) {
  if (!path.empty()) unlink(path.c_str());
}

void discard_output() {
  const int nothing = open("/dev/null", O_WRONLY | O_CLOEXEC);
  if (nothing < 0) return;
  dup2(nothing, STDOUT_FILENO);
  close(nothing);
}

void catch_interrupt() {
  sem_init(&interrupts, 0, 0);
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) {
    if (std::signal(number, [](int) { sem_post(&interrupts); }) == SIG_IGN)
      std::signal(number, SIG_IGN);  // as by nohup
  }
}

void wait_for_interrupt() {
  while (sem_wait(&interrupts) != 0 && errno == EINTR) continue;
}

}  // namespace clusctl::ui
