/* Keeps a Linux process from shutting down or changing the real computer. `clusctl __power` runs in place of a shutdown
 * program, of a refused program such as mount, and of a program that WSL would pass to Windows.
 *
 * There are two guards, because each misses some cases. The exec hooks in the parent also cover static and setuid
 * programs, and a cleared environment. The constructor in the program itself covers a parent without this library,
 * such as a test fixture. */
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <spawn.h>
#include <stdarg.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/reboot.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "host_changes_posix.h"
#include "posix.h"
#include "power_command_posix.h"
#include "private_programs_posix.h"
#include "programs_posix.h"
#include "sanitizer_posix.h"
#include "test_variables_posix.h"

typedef struct {
  char* verb; /* the verb for `clusctl __power` (clusctl/commands/power_command.hpp); NULL if harmless */
  /* Passed after the verb, with `arguments`: a refused or Windows program, or the time of a shutdown. May be empty. */
  char program[PATH_MAX];
  char* const* arguments;
} Substitute;

static bool replaces_linux_program(const char* file, bool searches, char* const* arguments, char* const* environment,
                                   Substitute* substitute) {
  static char* const kVerbs[] = {[kReboot] = "reboot",
                                 [kPowerOff] = "off",
                                 [kCancel] = "cancel",
                                 [kNotSimulated] = "other",
                                 [kWindowsSyntax] = "windows"};
  if (!file || !arguments || !arguments[0]) return false;
  static char* const kNoArguments[] = {NULL};
  const char* time = "";
  const PowerCommand command = power_command(file, searches, arguments, &time);
  substitute->verb =
      command == kHarmless ? refusal_of_program(file, searches, arguments, environment) : kVerbs[command];
  substitute->arguments = command == kHarmless || command == kWindowsSyntax ? arguments + 1 : kNoArguments;
  if (!substitute->verb) return false;
  const char* const program = command == kHarmless ? basename(file) : command == kWindowsSyntax ? "shutdown.exe" : time;
  *stpncpy(substitute->program, program, NAME_MAX) = 0;
  return true;
}

/* Returns whether `clusctl __power` must run instead of a child, and fills `substitute`. This includes Windows
 * programs, which never load this library, so only their parent can guard them. */
static bool replaces_child(const char* file, bool searches, char* const* arguments, char* const* environment,
                           Substitute* substitute) {
  if (!file || !arguments || !arguments[0]) return false;
  if (replaces_linux_program(file, searches, arguments, environment, substitute)) return true;
  const WindowsProgram found = find_windows_program(file, searches, substitute->program);
  if (found == kNotOfWindows) return false;
  substitute->verb = found == kPartOfWindows ? "windows" : "foreign";
  return true;
}

enum { kLeadingWords = 4 };

static size_t count_arguments(const Substitute* substitute) {
  size_t count = 0;
  while (substitute->program[0] && substitute->arguments[count]) ++count;
  return count;
}

/* Builds the `clusctl __power` command line in `words`. Returns false if CLUSCTL_PROGRAM is not set. */
static bool write_command_line(Substitute* substitute, char* const* environment, char** words) {
  const size_t count = count_arguments(substitute);
  words[0] = variable_in(environment, "CLUSCTL_PROGRAM");
  words[1] = "__power";
  words[2] = substitute->verb;
  words[3] = substitute->program[0] ? substitute->program : NULL;
  for (size_t i = 0; i < count; ++i) words[kLeadingWords + i] = substitute->arguments[i];
  words[kLeadingWords + count] = NULL;
  return words[0] != NULL;
}

static int refuse_shutdown(void) {
  static const char kText[] = "clusctl: A test may not shut down a real computer, or change its system.\n";
  syscall(SYS_write, STDERR_FILENO, kText, sizeof kText - 1);
  errno = EPERM;
  return -1;
}

static int execute_substitute(Substitute* substitute, char* const* environment) {
  char* words[kLeadingWords + count_arguments(substitute) + 1];
  if (write_command_line(substitute, environment, words)) syscall(SYS_execve, words[0], words, environment);
  return refuse_shutdown();
}

/* The C library's functions. The constructor looks them up, because dlsym() is not safe after fork() or vfork(). */
static __typeof__(&execve) next_execve, next_execvpe;

#if defined(__GLIBC__) /* glibc passes the arguments of main() to constructors */
__attribute__((constructor)) static void guard_own_program(int count, char** arguments) {
  next_execve = ORIGINAL(execve);
  next_execvpe = ORIGINAL(execvpe);
  /* A fixture loads the library after main() has started, and main() may have removed words from `arguments`. */
  if (!is_preloaded()) return;
  const char* const file = (const char*)getauxval(AT_EXECFN); /* NOLINT(performance-no-int-to-ptr) */
  /* Find the program in `arguments`: a script comes after its interpreter and at most one option. */
  int first = 0;
  for (int i = 1; file && i < count && i <= 2; ++i)
    if (strcmp(arguments[i], file) == 0) first = i;
  Substitute substitute;
  if (!replaces_linux_program(file, false, arguments + first, environ, &substitute)) return;
  execute_substitute(&substitute, environ);
  _exit(1);
}
#endif

/* Replaces the variables of an exec hook with those that the C library is to get. */
#define PREPARE_CHILD(file, searches, arguments, environment)                                                         \
  if (has_private_files()) {                                                                                          \
    PrivateProgram* const found = alloca(sizeof *found);                                                              \
    find_private_program(file, searches, arguments, (char**)alloca(size_of_interpreter_arguments(arguments)), found); \
    (file) = found->file;                                                                                             \
    (arguments) = found->arguments;                                                                                   \
  }                                                                                                                   \
  KEEP_TEST_VARIABLES(environment);                                                                                   \
  KEEP_LINK_OPTION(environment)

EXPORTED int execve(const char* file, char* const arguments[], char* const environment[]) {
  Substitute substitute;
  if (replaces_child(file, false, arguments, environment, &substitute))
    return execute_substitute(&substitute, environment);
  PREPARE_CHILD(file, false, arguments, environment);
  return (next_execve ? next_execve : ORIGINAL(execve))(file, arguments, environment);
}

EXPORTED int execvpe(const char* file, char* const arguments[], char* const environment[]) {
  Substitute substitute;
  if (replaces_child(file, true, arguments, environment, &substitute))
    return execute_substitute(&substitute, environment);
  PREPARE_CHILD(file, true, arguments, environment);
  return (next_execvpe ? next_execvpe : ORIGINAL(execvpe))(file, arguments, environment);
}

/* As replaces_child(), for a program that is given as to execveat(). Notes a program that bypasses the hooks. */
static bool replaces_child_at(int at, const char* file, char* const* arguments, char* const* environment,
                              Substitute* substitute) {
  char path[PATH_MAX];
  if (!file || !arguments || !find_program_at(at, file, arguments[0], path)) return false;
  if (replaces_child(path, false, arguments, environment, substitute)) return true;
  PathBuffer buffer;
  if (has_private_files()) note_started_program(private_path(AT_FDCWD, path, kRead, kLinkTarget, &buffer));
  return false;
}

HOOK(int, execveat, (int at, const char* file, char* const* arguments, char* const* environment, int flags)) {
  Substitute substitute;
  if (replaces_child_at(at, file, arguments, environment, &substitute))
    return execute_substitute(&substitute, environment);
  KEEP_TEST_VARIABLES(environment);
  KEEP_LINK_OPTION(environment);
  PathBuffer buffer;
  file = private_path(at, file, kRead, flags & AT_SYMLINK_NOFOLLOW ? kLinkItself : kLinkTarget, &buffer);
  return file == kRefused ? -1 : NEXT_AS(execveat, hook_execveat)(at, file, arguments, environment, flags);
}

HOOK(int, fexecve, (int file, char* const* arguments, char* const* environment)) {
  Substitute substitute;
  if (replaces_child_at(file, "", arguments, environment, &substitute))
    return execute_substitute(&substitute, environment);
  KEEP_TEST_VARIABLES(environment);
  KEEP_LINK_OPTION(environment);
  return NEXT(fexecve)(file, arguments, environment);
}

EXPORTED int execv(const char* file, char* const arguments[]) { return execve(file, arguments, environ); }

EXPORTED int execvp(const char* file, char* const arguments[]) { return execvpe(file, arguments, environ); }

/* Implements execl(), execle() and execlp(), whose versions in the C library bypass the hooks above. The arguments are
 * collected on the stack, because malloc() is not safe after vfork(). */
static int execute_list(__typeof__(&execve) execute, const char* file, const char* first, va_list rest,
                        bool has_environment) {
  va_list counted;
  va_copy(counted, rest);
  size_t count = 0;
  for (const char* word = first; word; word = va_arg(counted, const char*)) ++count;
  va_end(counted);
  char* arguments[count + 1];
  arguments[0] = (char*)first;
  for (size_t i = 1; i <= count; ++i) arguments[i] = va_arg(rest, char*);
  return execute(file, arguments, has_environment ? va_arg(rest, char* const*) : environ);
}

EXPORTED int execl(const char* file, const char* first, ...) {
  va_list rest;
  va_start(rest, first);
  const int result = execute_list(execve, file, first, rest, false);
  va_end(rest);
  return result;
}

EXPORTED int execle(const char* file, const char* first, ...) {
  va_list rest;
  va_start(rest, first);
  const int result = execute_list(execve, file, first, rest, true);
  va_end(rest);
  return result;
}

EXPORTED int execlp(const char* file, const char* first, ...) {
  va_list rest;
  va_start(rest, first);
  const int result = execute_list(execvpe, file, first, rest, false);
  va_end(rest);
  return result;
}

static int spawn_substitute(Substitute* substitute, pid_t* id, const posix_spawn_file_actions_t* actions,
                            const posix_spawnattr_t* attributes, char* const* environment) {
  char* words[kLeadingWords + count_arguments(substitute) + 1];
  if (write_command_line(substitute, environment, words))
    return ORIGINAL(posix_spawn)(id, words[0], actions, attributes, words, environment);
  refuse_shutdown();
  return EPERM;
}

EXPORTED int posix_spawn(pid_t* id, const char* file, const posix_spawn_file_actions_t* actions,
                         const posix_spawnattr_t* attributes, char* const arguments[], char* const environment[]) {
  Substitute substitute;
  if (replaces_child(file, false, arguments, environment, &substitute))
    return spawn_substitute(&substitute, id, actions, attributes, environment);
  PREPARE_CHILD(file, false, arguments, environment);
  return ORIGINAL(posix_spawn)(id, file, actions, attributes, arguments, environment);
}

EXPORTED int posix_spawnp(pid_t* id, const char* file, const posix_spawn_file_actions_t* actions,
                          const posix_spawnattr_t* attributes, char* const arguments[], char* const environment[]) {
  Substitute substitute;
  if (replaces_child(file, true, arguments, environment, &substitute))
    return spawn_substitute(&substitute, id, actions, attributes, environment);
  PREPARE_CHILD(file, true, arguments, environment);
  return ORIGINAL(posix_spawnp)(id, file, actions, attributes, arguments, environment);
}

/* Gives a child with memory of its own a stack on which the hooks can run. GoogleTest starts a death test on 8 KiB. */
HOOK(int, clone,
     (int (*start)(void*), void* stack, int flags, void* argument, pid_t* of_parent, void* storage, pid_t* of_child)) {
  enum { kStackSize = 8 << 20 };
  char* const own = flags & CLONE_VM ? MAP_FAILED
                                     : mmap(NULL, kStackSize, PROT_READ | PROT_WRITE,
                                            MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK | MAP_NORESERVE, -1, 0);
  const int child =
      NEXT(clone)(start, own == MAP_FAILED ? stack : own + kStackSize, flags, argument, of_parent, storage, of_child);
  if (own != MAP_FAILED) munmap(own, kStackSize);
  return child;
}

EXPORTED int reboot(int how) {
  (void)how;
  return refuse_shutdown();
}
