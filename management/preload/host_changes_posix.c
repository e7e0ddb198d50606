#include "host_changes_posix.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "linux_programs.h"
#include "posix.h"
#include "programs_posix.h"

static const char* subject_of(const char* name) {
  for (size_t i = 0; i < sizeof kProgramsBySubject / sizeof *kProgramsBySubject; ++i)
    if (is_among(name, kProgramsBySubject[i].list)) return kProgramsBySubject[i].key;
  return NULL;
}

static bool only_reads(const char* name, char* const* words) {
  for (size_t i = 0; i < sizeof kReadingWordsByProgram / sizeof *kReadingWordsByProgram; ++i)
    if (is_among(name, kReadingWordsByProgram[i].key) && has_word(words, kReadingWordsByProgram[i].list)) return true;
  return !*words;
}

/* Returns whether the CLUSAPI_ALLOW_ON_HOST value `list` has `word`. The only wildcard is a * at the end of an
 * entry. */
static bool is_allowed(const char* word, const char* list) {
  while (list && *list) {
    const size_t length = strcspn(list, ", ");
    const bool is_prefix = length > 0 && list[length - 1] == '*';
    if (strncasecmp(list, word, length - is_prefix) == 0 && (is_prefix || !word[length])) return true;
    list += length + strspn(list + length, ", ");
  }
  return false;
}

static void create_gap(const char* state_dir, const char* name) {
  char path[PATH_MAX];
  if (strlen(state_dir) + sizeof "/gaps/changed/" + strlen(name) > sizeof path) return;
  char* end = stpcpy(stpcpy(path, state_dir), "/gaps");
  mkdir(path, 0777);
  end = stpcpy(end, "/changed/");
  mkdir(path, 0777);
  stpcpy(end, name);
  const int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  if (file >= 0) close(file);
}

void note_change_of_host(const char* file, bool searches, char* const* arguments, char* const* environment) {
  const char* const name = basename(file);
  const char* const subject = subject_of(name);
  if (!subject || only_reads(name, arguments + 1)) return;
  const char* const computer = variable_in(environment, "CLUSAPI_COMPUTER_NAME");
  const char* const state_dir = variable_in(environment, "CLUSAPI_STATE_DIR");
  const char* const allowed = variable_in(environment, "CLUSAPI_ALLOW_ON_HOST");
  if (!computer || !*computer || !state_dir || !*state_dir) return;
  if (!is_allowed(name, allowed) && !is_allowed(subject, allowed) && is_of_system(file, searches))
    create_gap(state_dir, name);
}
