/* Confines a process that something other than clusctl has started on a simulated computer, before its main(). Gives
 * every confined process its private files. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "confine_posix.h"
#include "posix.h"
#include "private_files_posix.h"
#include "private_programs_posix.h"

static const char kConfinedVariable[] = "CLUSCTL_CONFINED"; /* see src/launch/confinement.hpp */

static bool must_confine_itself(void) {
  /* clusctl is exempt, so that a fixture can run its commands, and so that it can confine an agent by itself. */
  if (strcmp(program_invocation_short_name, "clusctl") == 0 || !is_set_in(environ, "CLUSCTL_WRITABLE_PATHS"))
    return false;
  const char* const state = variable_in(environ, kConfinedVariable);
  return state ? strcmp(state, "pending") == 0 : is_set_in(environ, "CLUSAPI_COMPUTER_NAME");
}

static void enter_temporary_folder(const char* paths) {
  const char* const line = strstr(paths, "\nt");
  if (!line) return;
  char folder[PATH_MAX];
  snprintf(folder, sizeof folder, "%.*s", (int)strcspn(line + 2, "\n"), line + 2);
  mkdir(folder, 0700);
  ORIGINAL(setenv)("TMPDIR", folder, 1);
}

/* Examines the program that clusctl has started. A static launcher may have replaced itself with this process. */
static void examine_first_program(void) {
  static const char kVariable[] = "CLUSCTL_FIRST_PROGRAM"; /* see src/launch/confinement.hpp */
  const char* const program = variable_in(environ, kVariable);
  if (!program) return;
  if (has_private_files()) note_started_program(program);
  ORIGINAL(unsetenv)(kVariable);
}

__attribute__((constructor)) static void confine_own_process(void) {
  enum { kCannotExecute = 126 };
  if (!is_preloaded()) return;
  if (must_confine_itself()) {
    if (confines_files(environ)) enter_temporary_folder(variable_in(environ, "CLUSCTL_WRITABLE_PATHS"));
    if (!confine_process(environ)) {
      fprintf(stderr, "clusctl: " CONFINEMENT_CAUSE "%s" CONFINEMENT_REMEDY "\n", strerror(errno));
      _exit(kCannotExecute);
    }
    ORIGINAL(setenv)(kConfinedVariable, "applied", 1);
  }
  const char *const state = variable_in(environ, kConfinedVariable), *const paths =
                                                                         variable_in(environ, "CLUSCTL_WRITABLE_PATHS");
  if (state && paths && strcmp(state, "applied") == 0 && confines_files(environ))
    begin_private_files(paths, is_set_in(environ, "CLUSAPI_REMOTE_SESSION"));
  examine_first_program();
  /* Hide the private temporary folder from Wine, because Debian's Wine 10 aborts if TMPDIR is set. */
  if (is_set_in(environ, kConfinedVariable) && strncmp(program_invocation_short_name, "wine", 4) == 0)
    ORIGINAL(unsetenv)("TMPDIR");
}
