/* Keeps a Linux process from shutting down the host. `clusctl __power` runs in place of a shutdown program.
 *
 * There are two guards, because each misses some starts. That in the parent also covers static and setuid programs,
 * and an emptied environment. That in the program itself covers a parent without this library, such as a fixture. */
#include <errno.h>
#include <spawn.h>
#include <sys/auxv.h>
#include <sys/reboot.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "posix.h"
#include "power_command_posix.h"
#include "sanitizer_posix.h"

typedef struct {
  char* words[4]; /* the first is NULL if the environment does not name clusctl */
} Substitute;

static Substitute substitute_for(PowerCommand command, char* const* environment) {
  static char* const kVerbs[] = {[kReboot] = "reboot", [kPowerOff] = "off", [kNotSimulated] = "other"};
  return (Substitute){{variable_in(environment, "CLUSCTL_PROGRAM"), "__power", kVerbs[command], NULL}};
}

static int refuse_shutdown(void) {
  static const char kText[] = "clusctl: A test may not shut down a real computer.\n";
  syscall(SYS_write, STDERR_FILENO, kText, sizeof kText - 1);
  errno = EPERM;
  return -1;
}

static int execute_substitute(PowerCommand command, char* const* environment) {
  const Substitute substitute = substitute_for(command, environment);
  if (substitute.words[0]) syscall(SYS_execve, substitute.words[0], substitute.words, environment);
  return refuse_shutdown();
}

/* dlsym() is not safe after fork() or vfork(), so the constructor sets these. */
static __typeof__(&execve) next_execve, next_execvpe;

#if defined(__GLIBC__) /* which passes the arguments of main() to constructors */
__attribute__((constructor)) static void guard_own_program(int count, char** arguments) {
  next_execve = ORIGINAL(execve);
  next_execvpe = ORIGINAL(execvpe);
  const char* const file = (const char*)getauxval(AT_EXECFN); /* NOLINT(performance-no-int-to-ptr) */
  int first = 0;                                              /* a script follows its interpreter and one option */
  for (int i = 1; file && i < count && i <= 2; ++i)
    if (strcmp(arguments[i], file) == 0) first = i;
  const PowerCommand command = power_command(file, false, arguments + first);
  if (command == kHarmless) return;
  execute_substitute(command, environ);
  _exit(1);
}
#endif

EXPORTED int execve(const char* file, char* const arguments[], char* const environment[]) {
  const PowerCommand command = power_command(file, false, arguments);
  if (command != kHarmless) return execute_substitute(command, environment);
  KEEP_LINK_OPTION(environment);
  return (next_execve ? next_execve : ORIGINAL(execve))(file, arguments, environment);
}

EXPORTED int execvpe(const char* file, char* const arguments[], char* const environment[]) {
  const PowerCommand command = power_command(file, true, arguments);
  if (command != kHarmless) return execute_substitute(command, environment);
  KEEP_LINK_OPTION(environment);
  return (next_execvpe ? next_execvpe : ORIGINAL(execvpe))(file, arguments, environment);
}

EXPORTED int execv(const char* file, char* const arguments[]) { return execve(file, arguments, environ); }

EXPORTED int execvp(const char* file, char* const arguments[]) { return execvpe(file, arguments, environ); }

static int spawn_substitute(PowerCommand command, pid_t* id, const posix_spawn_file_actions_t* actions,
                            const posix_spawnattr_t* attributes, char* const* environment) {
  const Substitute substitute = substitute_for(command, environment);
  if (substitute.words[0])
    return ORIGINAL(posix_spawn)(id, substitute.words[0], actions, attributes, substitute.words, environment);
  refuse_shutdown();
  return EPERM;
}

EXPORTED int posix_spawn(pid_t* id, const char* file, const posix_spawn_file_actions_t* actions,
                         const posix_spawnattr_t* attributes, char* const arguments[], char* const environment[]) {
  const PowerCommand command = power_command(file, false, arguments);
  if (command != kHarmless) return spawn_substitute(command, id, actions, attributes, environment);
  KEEP_LINK_OPTION(environment);
  return ORIGINAL(posix_spawn)(id, file, actions, attributes, arguments, environment);
}

EXPORTED int posix_spawnp(pid_t* id, const char* file, const posix_spawn_file_actions_t* actions,
                          const posix_spawnattr_t* attributes, char* const arguments[], char* const environment[]) {
  const PowerCommand command = power_command(file, true, arguments);
  if (command != kHarmless) return spawn_substitute(command, id, actions, attributes, environment);
  KEEP_LINK_OPTION(environment);
  return ORIGINAL(posix_spawnp)(id, file, actions, attributes, arguments, environment);
}

EXPORTED int reboot(int how) {
  (void)how;
  return refuse_shutdown();
}
