#include "power_command_posix.h"

#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

#include "posix.h"

/* Each list has the form of PATH. */
static const char kSystemFolders[] = "/sbin:/usr/sbin:/bin:/usr/bin:/usr/local/sbin:/run/current-system/sw/bin";
static const char kPowerPrograms[] = "shutdown:reboot:poweroff:halt:init:telinit:systemctl";
/* What these start does not load this library. */
static const char kWrappers[] = "sudo:doas:pkexec:su:busybox:systemd-run";
static const char kShells[] = "sh:bash:dash:ash:ksh:zsh:su";
/* Behind a wrapper, the command follows these words. */
static const char kPrefixes[] = "env:nohup:nice:setsid:timeout:exec:command:then:else:do:{:KILL:TERM:INT";
static const char kOptionsWithValue[] = "--user:--group:--prompt:--chdir:--unit";

static const char* next_entry(const char* list) {
  const char* const colon = strchr(list, ':');
  return colon ? colon + 1 : NULL;
}

static bool is_among(const char* word, const char* list) {
  const size_t length = strlen(word);
  for (; list; list = next_entry(list))
    if (strcspn(list, ":") == length && strncmp(list, word, length) == 0) return true;
  return false;
}

static bool has_word(char* const* words, const char* list) {
  while (*words && !is_among(*words, list)) ++words;
  return *words != NULL;
}

static bool is_short_option(const char* word, const char* letters) {
  return word[0] == '-' && word[1] != '-' && strpbrk(word, letters);
}

static bool has_option(char* const* words, const char* letters, const char* long_forms) {
  while (*words && !is_short_option(*words, letters) && !is_among(*words, long_forms)) ++words;
  return *words != NULL;
}

/* ---- which program it is ----------------------------------------------------------------------------------------- */

static bool is_in_first_folder(const char* folders, const char* name, struct stat* found) {
  char path[PATH_MAX];
  const size_t length = strcspn(folders, ":");
  if (length + strlen(name) + sizeof "./" > sizeof path) return false;
  stpcpy(stpcpy(mempcpy(path, folders, length), length == 0 ? "./" : "/"), name);
  return access(path, X_OK) == 0 && stat(path, found) == 0 && S_ISREG(found->st_mode);
}

static bool is_of_system(const char* file, bool searches) {
  struct stat given, installed;
  if (searches && !strchr(file, '/')) {
    const char* path = variable_in(environ, "PATH");
    if (!path) path = kSystemFolders;
    while (path && !is_in_first_folder(path, file, &given)) path = next_entry(path);
    if (!path) return false;
  } else if (stat(file, &given) != 0) {
    return false;
  }
  for (const char* folder = kSystemFolders; folder; folder = next_entry(folder))
    if (is_in_first_folder(folder, basename(file), &installed) && installed.st_dev == given.st_dev &&
        installed.st_ino == given.st_ino)
      return true;
  return false;
}

/* ---- what it is asked to do -------------------------------------------------------------------------------------- */

static PowerCommand of_systemctl(char* const* words) {
  const bool starts = has_word(words, "start:restart:isolate");
  PowerCommand command = kHarmless;
  if (has_word(words, "reboot:soft-reboot:kexec") ||
      (starts && has_word(words, "reboot.target:soft-reboot.target:kexec.target:ctrl-alt-del.target:runlevel6.target")))
    command = kReboot;
  else if (has_word(words, "poweroff:halt") ||
           (starts && has_word(words, "poweroff.target:halt.target:shutdown.target:runlevel0.target")))
    command = kPowerOff;
  else if (has_word(words, "suspend:hibernate:hybrid-sleep:suspend-then-hibernate:sleep:rescue:emergency:exit:isolate"))
    command = kNotSimulated;
  if (command == kHarmless) return kHarmless;
  for (char* const* word = words; *word; ++word) {
    if (is_among(*word, "status:show:cat:is-active:is-enabled")) return kHarmless; /* of a unit with such a name */
    if (strncmp(*word, "--host", 6) == 0 || strncmp(*word, "--machine", 9) == 0) return kNotSimulated;
  }
  return has_option(words, "hHM", "--help:--dry-run:--when=cancel:--when=show") ? kNotSimulated : command;
}

static PowerCommand of_power_program(const char* name, char* const* words) {
  if (is_among(name, "systemctl")) return of_systemctl(words);
  if (words[0] && !words[1] && is_among(words[0], "--help:--version")) return kHarmless;
  if (is_among(name, "init:telinit")) {
    if (has_word(words, "0:6")) return has_word(words, "6") ? kReboot : kPowerOff;
    return has_word(words, "1:s:S") ? kNotSimulated : kHarmless;
  }
  if (has_option(words, "ckw", "--show:--wtmp-only:--help")) return kNotSimulated;
  if (has_option(words, "r", "--reboot")) return kReboot;
  return is_among(name, "reboot") && !has_option(words, "p", "--poweroff:--halt") ? kReboot : kPowerOff;
}

/* The last letter of a bundle such as -iu decides. */
static bool takes_value(const char* word) {
  if (word[0] != '-' || word[1] == '-') return is_among(word, kOptionsWithValue);
  const char* const last = strpbrk(word, "ugpD");
  return last && !last[1];
}

/* Skips wrappers, their options, numbers and assignments. */
static char* const* wrapped_command(char* const* words) {
  for (; *words && !is_among(basename(*words), kShells); ++words) {
    const char* const name = basename(*words);
    if (takes_value(*words) && words[1])
      ++words;
    else if (!strchr("-0123456789", **words) && !strchr(*words, '=') && !is_among(name, kWrappers) &&
             !is_among(name, kPrefixes))
      break;
  }
  return words;
}

/* A wrapper has its own PATH, so a plain name is the system's program. */
static PowerCommand of_wrapped(char* const* words) {
  if (!*words || !is_among(basename(*words), kPowerPrograms)) return kHarmless;
  if (strchr(*words, '/') && !is_of_system(*words, false)) return kHarmless;
  return of_power_program(basename(*words), words + 1);
}

/* Looks at the first words of each command, without interpreting quotes. */
static bool script_shuts_down(const char* script) {
  enum { kMostWords = 16 };
  static const char kSeparators[] = ";&|()\n", kBlanks[] = " \t'\"";
  while (*script) {
    const size_t length = strcspn(script, kSeparators);
    char text[256] = "", *words[kMostWords + 1] = {NULL}, *rest = text;
    memcpy(text, script, length < sizeof text ? length : sizeof text - 1);
    for (size_t i = 0; i < kMostWords; ++i) words[i] = strtok_r(i == 0 ? text : NULL, kBlanks, &rest);
    if (of_wrapped(wrapped_command(words)) != kHarmless) return true;
    script += length + strspn(script + length, kSeparators);
  }
  return false;
}

/* A script cannot run in part, so it is refused as a whole. */
static PowerCommand of_wrapper(char* const* arguments) {
  char* const* words = wrapped_command(arguments);
  if (!*words || !is_among(basename(*words), kShells)) return of_wrapped(words);
  while (*words && !is_short_option(*words, "c") && !is_among(*words, "--command")) ++words;
  return words[0] && words[1] && script_shuts_down(words[1]) ? kNotSimulated : kHarmless;
}

PowerCommand power_command(const char* file, bool searches, char* const* arguments) {
  if (!file || !arguments || !arguments[0]) return kHarmless;
  const char* const name = basename(file);
  const bool wraps = is_among(name, kWrappers);
  if ((!wraps && !is_among(name, kPowerPrograms)) || !is_of_system(file, searches)) return kHarmless;
  return wraps ? of_wrapper(arguments) : of_power_program(name, arguments + 1);
}
