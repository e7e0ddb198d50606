#include "programs_posix.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "posix.h"

static const char kSystemFolders[] = "/sbin:/usr/sbin:/bin:/usr/bin:/usr/local/sbin:/run/current-system/sw/bin";

static const char* next_entry(const char* list) {
  const char* const colon = strchr(list, ':');
  return colon ? colon + 1 : NULL;
}

bool is_among(const char* word, const char* list) {
  for (; list; list = next_entry(list)) {
    const size_t length = strcspn(list, ":*");
    if (strncmp(list, word, length) == 0 && (list[length] == '*' || !word[length])) return true;
  }
  return false;
}

bool has_word(char* const* words, const char* list) {
  while (*words && !is_among(*words, list)) ++words;
  return *words != NULL;
}

static bool is_in_first_folder(const char* folders, const char* name, char path[PATH_MAX], struct stat* found) {
  const size_t length = strcspn(folders, ":");
  if (length + strlen(name) + sizeof "./" > PATH_MAX) return false;
  stpcpy(stpcpy(mempcpy(path, folders, length), length == 0 ? "./" : "/"), name);
  return access(path, X_OK) == 0 && stat(path, found) == 0 && S_ISREG(found->st_mode);
}

static bool search(const char* name, const char* folders_without_path, char path[PATH_MAX], struct stat* found) {
  const char* folders = variable_in(environ, "PATH");
  if (!folders) folders = folders_without_path;
  while (folders && !is_in_first_folder(folders, name, path, found)) folders = next_entry(folders);
  return folders != NULL;
}

static bool locate(const char* file, bool searches, char path[PATH_MAX], struct stat* found) {
  if (searches && !strchr(file, '/')) return search(file, kSystemFolders, path, found);
  return memccpy(path, file, 0, PATH_MAX) && stat(file, found) == 0;
}

bool find_in_path(const char* name, char path[PATH_MAX]) {
  struct stat found;
  return search(name, "/bin:/usr/bin", path, &found); /* the default of execvp() */
}

/* Stores the path under which the system has a file, if the system calls the file `name`. */
static bool find_in_system(const struct stat* file, const char* name, char path[PATH_MAX]) {
  struct stat installed;
  for (const char* folder = kSystemFolders; folder; folder = next_entry(folder))
    if (is_in_first_folder(folder, name, path, &installed) && installed.st_dev == file->st_dev &&
        installed.st_ino == file->st_ino)
      return true;
  return false;
}

bool is_of_system(const char* file, bool searches) {
  char path[PATH_MAX];
  struct stat given;
  return locate(file, searches, path, &given) && find_in_system(&given, basename(file), path);
}

bool find_program_at(int at, const char* file, const char* called, char path[PATH_MAX]) {
  if (*file == '/' || at == AT_FDCWD) return memccpy(path, file, 0, PATH_MAX) != NULL;
  struct stat opened;
  if (!*file && called && fstat(at, &opened) == 0 && find_in_system(&opened, basename(called), path)) return true;
  char link[40];
  append_number(stpcpy(link, "/proc/self/fd/"), (uint64_t)at, 10);
  const ssize_t length = readlink(link, path, PATH_MAX - 1);
  path[length > 0 ? length : 0] = 0;
  char* const end = access(path, F_OK) == 0 ? path + length : stpcpy(path, link);
  if ((size_t)(end - path) + strlen(file) + sizeof "/" > PATH_MAX) return false;
  if (*file) stpcpy(stpcpy(end, "/"), file);
  return true;
}

/* Returns whether a file begins with "MZ". The extension is not enough: a Linux program may be named .exe too. */
static bool has_windows_header(const char* path) {
  const int file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return false;
  char start[2];
  const bool has_it = read(file, start, sizeof start) == sizeof start && start[0] == 'M' && start[1] == 'Z';
  close(file);
  return has_it;
}

WindowsProgram find_windows_program(const char* file, bool searches, char path[PATH_MAX]) {
  const char* const extension = strrchr(file, '.');
  if (!extension || (strcasecmp(extension, ".exe") != 0 && strcasecmp(extension, ".com") != 0)) return kNotOfWindows;
  struct stat found;
  char real[PATH_MAX];
  if (!locate(file, searches, path, &found) || !realpath(path, real)) return kNotOfWindows;
  if (strcasestr(real, "/windows/system32/") || strcasestr(real, "/windows/syswow64/") ||
      strcasestr(real, "/windows/regedit.exe"))
    return kPartOfWindows;
  return variable_in(environ, "WSL_DISTRO_NAME") && has_windows_header(path) ? kRunsOnWindows : kNotOfWindows;
}
