#include "private_programs_posix.h"

#include <fcntl.h>
#include <unistd.h>

#include "posix.h"
#include "programs_posix.h"

enum { kWordsOfInterpreter = 3 }; /* the interpreter, its option and the script */

static size_t count_words(char* const* words) {
  size_t count = 0;
  while (words && words[count]) ++count;
  return count;
}

size_t size_of_interpreter_arguments(char* const* arguments) {
  return (count_words(arguments) + kWordsOfInterpreter) * sizeof *arguments;
}

/* Returns what follows #! in an executable script, or null. */
static char* read_first_line(const char* file, char* line, size_t size) {
  const int script = NEXT(access)(file, X_OK) == 0 ? NEXT(open)(file, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;
  if (script < 0) return NULL;
  const ssize_t length = read(script, line, size - 1);
  close(script);
  if (length < 2 || line[0] != '#' || line[1] != '!') return NULL;
  line[length] = 0;
  line[strcspn(line, "\n")] = 0;
  return line + 2 + strspn(line + 2, " \t");
}

void find_private_program(const char* file, bool searches, char* const* arguments, char** words,
                          PrivateProgram* found) {
  found->file = file;
  found->arguments = arguments;
  if (!file || count_words(arguments) == 0) return;
  if (searches && !strchr(file, '/')) {
    if (!find_in_path(file, found->located)) return;
    file = found->located;
  }
  found->file = private_path(AT_FDCWD, file, kRead, kLinkTarget, &found->program);
  note_if_unhooked(found->file);
  char* const interpreter = read_first_line(found->file, found->first_line, sizeof found->first_line);
  if (!interpreter) return;
  char* const end = interpreter + strcspn(interpreter, " \t");
  char* const option = end + strspn(end, " \t");
  const bool has_option = *option != 0;
  *end = 0;
  const char* const own = private_path(AT_FDCWD, interpreter, kRead, kLinkTarget, &found->interpreter);
  note_if_unhooked(own);
  if (own == interpreter) return;
  found->file = own;
  found->arguments = words;
  *words++ = interpreter;
  if (has_option) *words++ = option;
  *words++ = (char*)file;
  memcpy((void*)words, (const void*)(arguments + 1), count_words(arguments) * sizeof *arguments);
}

void note_started_program(const char* file) {
  char first_line[kFirstLineSize];
  note_if_unhooked(file);
  char* const interpreter = read_first_line(file, first_line, sizeof first_line);
  if (!interpreter) return;
  interpreter[strcspn(interpreter, " \t")] = 0;
  note_if_unhooked(interpreter);
}
