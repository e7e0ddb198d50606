/* Passes each path that a program gives to the C library through private_path(). Without private files, every hook
 * calls the C library's function with the same arguments. */
#include <alloca.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <gnu/lib-names.h>
#include <spawn.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "posix.h"
#include "private_files_posix.h"

/* Replaces the variable `path` with its private path. Returns `failure` from the calling function if that fails. */
#define MAP(at, path, use, link, failure)                                                                          \
  if (has_private_files() && ((path) = private_path(at, path, use, link, alloca(sizeof(PathBuffer)))) == kRefused) \
  return failure

/* NOLINTBEGIN(bugprone-macro-parentheses): `arguments` has its parentheses */
/* Defines the hook of a function that has one parameter named `path`. */
#define PATH_HOOK(type, failure, name, parameters, arguments, at, use, link) \
  HOOK(type, name, parameters) {                                             \
    MAP(at, path, use, link, failure);                                       \
    return NEXT_AS(name, hook_##name) arguments;                             \
  }
/* NOLINTEND(bugprone-macro-parentheses) */
#define PLAIN(name, parameters, arguments, use, link) \
  PATH_HOOK(int, -1, name, parameters, arguments, AT_FDCWD, use, link)
#define AT(name, parameters, arguments, use, link) PATH_HOOK(int, -1, name, parameters, arguments, at, use, link)
#define PLAIN_AND_64(name, parameters, arguments, use, link) \
  PLAIN(name, parameters, arguments, use, link) PLAIN(name##64, parameters, arguments, use, link)

typedef const char* Path;

/* The linker defines these bounds of the section that NEXT_AS() fills. */
extern NextFunction first_next_function[] __asm__("__start_next_functions"), end_of_next_functions[] __asm__(
                                                                                 "__stop_next_functions");
static const char* own_file; /* of this library */

__attribute__((constructor)) static void look_up_next_functions(void) {
  for (NextFunction* each = first_next_function; each != end_of_next_functions; ++each)
    each->address = dlsym(RTLD_NEXT, each->name);
  Dl_info library;
  if (dladdr((const void*)&own_file, &library)) own_file = library.dli_fname;
  dlerror();
}

static LastLink link_of_at_flags(int flags) { return flags & AT_SYMLINK_NOFOLLOW ? kLinkItself : kLinkTarget; }

/* clang-format off */
PLAIN_AND_64(stat, (Path path, void* status), (path, status), kRead, kLinkTarget)
PLAIN_AND_64(lstat, (Path path, void* status), (path, status), kRead, kLinkItself)
PLAIN_AND_64(statfs, (Path path, void* status), (path, status), kRead, kLinkTarget)
PLAIN_AND_64(statvfs, (Path path, void* status), (path, status), kRead, kLinkTarget)
AT(fstatat, (int at, Path path, void* status, int flags), (at, path, status, flags), kRead, link_of_at_flags(flags))
AT(fstatat64, (int at, Path path, void* status, int flags), (at, path, status, flags), kRead, link_of_at_flags(flags))
AT(statx, (int at, Path path, int flags, unsigned mask, void* status), (at, path, flags, mask, status), kRead, link_of_at_flags(flags))
PLAIN(access, (Path path, int mode), (path, mode), kRead, kLinkTarget)
PLAIN(eaccess, (Path path, int mode), (path, mode), kRead, kLinkTarget)
PLAIN(euidaccess, (Path path, int mode), (path, mode), kRead, kLinkTarget)
AT(faccessat, (int at, Path path, int mode, int flags), (at, path, mode, flags), kRead, link_of_at_flags(flags))
PLAIN(chdir, (Path path), (path), kRead, kLinkTarget)
PLAIN(inotify_add_watch, (int watcher, Path path, unsigned mask), (watcher, path, mask), kRead, kLinkTarget)
PLAIN_AND_64(nftw, (Path path, __nftw_func_t visit, int most, int flags), (path, visit, most, flags), kRead, kLinkTarget)
PATH_HOOK(DIR*, NULL, opendir, (Path path), (path), AT_FDCWD, kRead, kLinkTarget)
PATH_HOOK(long, -1, pathconf, (Path path, int name), (path, name), AT_FDCWD, kRead, kLinkTarget)
PATH_HOOK(ssize_t, -1, getxattr, (Path path, const char* name, void* value, size_t size), (path, name, value, size), AT_FDCWD, kRead, kLinkTarget)
PATH_HOOK(ssize_t, -1, lgetxattr, (Path path, const char* name, void* value, size_t size), (path, name, value, size), AT_FDCWD, kRead, kLinkItself)
PATH_HOOK(ssize_t, -1, listxattr, (Path path, char* list, size_t size), (path, list, size), AT_FDCWD, kRead, kLinkTarget)
PATH_HOOK(ssize_t, -1, llistxattr, (Path path, char* list, size_t size), (path, list, size), AT_FDCWD, kRead, kLinkItself)

PLAIN(mkdir, (Path path, mode_t mode), (path, mode), kMakeEntry, kLinkItself)
AT(mkdirat, (int at, Path path, mode_t mode), (at, path, mode), kMakeEntry, kLinkItself)
PLAIN(mkfifo, (Path path, mode_t mode), (path, mode), kMakeEntry, kLinkItself)
AT(mkfifoat, (int at, Path path, mode_t mode), (at, path, mode), kMakeEntry, kLinkItself)
PLAIN(mknod, (Path path, mode_t mode, dev_t device), (path, mode, device), kMakeEntry, kLinkItself)
AT(mknodat, (int at, Path path, mode_t mode, dev_t device), (at, path, mode, device), kMakeEntry, kLinkItself)
PLAIN(symlink, (Path target, Path path), (target, path), kMakeEntry, kLinkItself)
AT(symlinkat, (Path target, int at, Path path), (target, at, path), kMakeEntry, kLinkItself)
PLAIN_AND_64(creat, (Path path, mode_t mode), (path, mode), kOverwrite, kLinkTarget)
PLAIN(truncate, (Path path, off_t size), (path, size), kWrite, kLinkTarget)
PLAIN(truncate64, (Path path, off64_t size), (path, size), kWrite, kLinkTarget)

PLAIN(chmod, (Path path, mode_t mode), (path, mode), kSetAttributes, kLinkTarget)
PLAIN(lchmod, (Path path, mode_t mode), (path, mode), kSetAttributes, kLinkItself)
AT(fchmodat, (int at, Path path, mode_t mode, int flags), (at, path, mode, flags), kSetAttributes, link_of_at_flags(flags))
PLAIN(chown, (Path path, uid_t user, gid_t group), (path, user, group), kSetAttributes, kLinkTarget)
PLAIN(lchown, (Path path, uid_t user, gid_t group), (path, user, group), kSetAttributes, kLinkItself)
AT(fchownat, (int at, Path path, uid_t user, gid_t group, int flags), (at, path, user, group, flags), kSetAttributes, link_of_at_flags(flags))
PLAIN(utime, (Path path, const void* times), (path, times), kSetAttributes, kLinkTarget)
PLAIN(utimes, (Path path, const void* times), (path, times), kSetAttributes, kLinkTarget)
PLAIN(lutimes, (Path path, const void* times), (path, times), kSetAttributes, kLinkItself)
AT(futimesat, (int at, Path path, const void* times), (at, path, times), kSetAttributes, kLinkTarget)
AT(utimensat, (int at, Path path, const void* times, int flags), (at, path, times, flags), kSetAttributes, link_of_at_flags(flags))
PLAIN(setxattr, (Path path, const char* name, const void* value, size_t size, int flags), (path, name, value, size, flags), kSetAttributes, kLinkTarget)
PLAIN(lsetxattr, (Path path, const char* name, const void* value, size_t size, int flags), (path, name, value, size, flags), kSetAttributes, kLinkItself)
PLAIN(removexattr, (Path path, const char* name), (path, name), kSetAttributes, kLinkTarget)
PLAIN(lremovexattr, (Path path, const char* name), (path, name), kSetAttributes, kLinkItself)

PLAIN(unlink, (Path path), (path), kRemoveFile, kLinkItself)
PLAIN(rmdir, (Path path), (path), kRemoveFolder, kLinkItself)
AT(unlinkat, (int at, Path path, int flags), (at, path, flags), flags & AT_REMOVEDIR ? kRemoveFolder : kRemoveFile, kLinkItself)
/* clang-format on */

/* NOLINTBEGIN(bugprone-macro-parentheses): `arguments` has its parentheses */
/* Defines the hook of a function that changes an open file. The kernel permits that even if the file is open only for
 * reading, as in "install -d", and so may be the host's. */
#define OF_OPEN_FILE(name, parameters, arguments, call_with_path)                                               \
  HOOK(int, name, parameters) {                                                                                 \
    const Path path = has_private_files() ? private_path_of_open_file(file, alloca(sizeof(PathBuffer))) : NULL; \
    return path == kRefused ? -1 : path ? call_with_path : NEXT(name) arguments;                                \
  }
/* NOLINTEND(bugprone-macro-parentheses) */

/* clang-format off */
OF_OPEN_FILE(fchmod, (int file, mode_t mode), (file, mode), NEXT(chmod)(path, mode))
OF_OPEN_FILE(fchown, (int file, uid_t user, gid_t group), (file, user, group), NEXT(chown)(path, user, group))
OF_OPEN_FILE(futimens, (int file, const struct timespec* times), (file, times), NEXT(utimensat)(AT_FDCWD, path, times, 0))
OF_OPEN_FILE(fsetxattr, (int file, const char* name, const void* value, size_t size, int flags), (file, name, value, size, flags), NEXT(setxattr)(path, name, value, size, flags))
OF_OPEN_FILE(fremovexattr, (int file, const char* name), (file, name), NEXT(removexattr)(path, name))
/* clang-format on */

HOOK(int, remove, (Path path)) { return hook_unlink(path) == 0 ? 0 : errno == EISDIR ? hook_rmdir(path) : -1; }

/* The forms that programs call if they were built for glibc before 2.33, as the .NET runtime is. */
#if defined(__LP64__)
#define WITH_VERSION(name, parameters, call) \
  HOOK(int, name, parameters) { return (void)version, call; }
WITH_VERSION(__xstat, (int version, Path path, void* status), hook_stat(path, status))
WITH_VERSION(__lxstat, (int version, Path path, void* status), hook_lstat(path, status))
WITH_VERSION(__fxstatat, (int version, int at, Path path, void* status, int flags),
             hook_fstatat(at, path, status, flags))
WITH_VERSION(__xmknod, (int version, Path path, mode_t mode, const dev_t* device), hook_mknod(path, mode, *device))
ALIAS_OF_HOOK(__xstat64, __xstat);
ALIAS_OF_HOOK(__lxstat64, __lxstat);
ALIAS_OF_HOOK(__fxstatat64, __fxstatat);
#endif

/* ---- Opening ---------------------------------------------------------------------------------------------------- */

static bool is_exclusive(int flags) { return (flags & O_CREAT) && (flags & O_EXCL); }
static LastLink link_of_open(int flags) {
  return (flags & O_NOFOLLOW) || is_exclusive(flags) ? kLinkItself : kLinkTarget;
}

static Use use_of_open(int flags) {
  if (flags & O_PATH) return kRead;
  if ((flags & O_TMPFILE) == O_TMPFILE) return kSetAttributes;
  if (is_exclusive(flags)) return kCreate;
  if (flags & O_TRUNC) return kOverwrite;
  return (flags & O_ACCMODE) != O_RDONLY || (flags & O_CREAT) ? kWrite : kReadData;
}

static Use use_of_stream(const char* mode) {
  const size_t length = strcspn(mode, ",");
  if (mode[0] == 'r') return memchr(mode, '+', length) ? kWrite : kReadData;
  return memchr(mode, 'x', length) ? kCreate : mode[0] == 'w' ? kOverwrite : kWrite;
}

/* Defines the hook of open() or openat(). The last arguments are those before the flags. */
#define OPEN(name, parameters, at, ...)                                                                   \
  HOOK(int, name, parameters) {                                                                           \
    va_list rest;                                                                                         \
    va_start(rest, flags);                                                                                \
    const mode_t mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0; \
    va_end(rest);                                                                                         \
    MAP(at, path, use_of_open(flags), link_of_open(flags), -1);                                           \
    return NEXT_AS(name, hook_##name)(__VA_ARGS__, flags, mode);                                          \
  }

/* clang-format off */
OPEN(open, (Path path, int flags, ...), AT_FDCWD, path)
OPEN(open64, (Path path, int flags, ...), AT_FDCWD, path)
OPEN(openat, (int at, Path path, int flags, ...), at, at, path)
OPEN(openat64, (int at, Path path, int flags, ...), at, at, path)
PLAIN(__open_2, (Path path, int flags), (path, flags), use_of_open(flags), link_of_open(flags))
PLAIN(__open64_2, (Path path, int flags), (path, flags), use_of_open(flags), link_of_open(flags))
AT(__openat_2, (int at, Path path, int flags), (at, path, flags), use_of_open(flags), link_of_open(flags))
AT(__openat64_2, (int at, Path path, int flags), (at, path, flags), use_of_open(flags), link_of_open(flags))
PATH_HOOK(FILE*, NULL, fopen, (Path path, const char* mode), (path, mode), AT_FDCWD, use_of_stream(mode), kLinkTarget)
PATH_HOOK(FILE*, NULL, fopen64, (Path path, const char* mode), (path, mode), AT_FDCWD, use_of_stream(mode), kLinkTarget)
PATH_HOOK(FILE*, NULL, freopen, (Path path, const char* mode, FILE* stream), (path, mode, stream), AT_FDCWD, use_of_stream(mode), kLinkTarget)
PATH_HOOK(FILE*, NULL, freopen64, (Path path, const char* mode, FILE* stream), (path, mode, stream), AT_FDCWD, use_of_stream(mode), kLinkTarget)
PATH_HOOK(int, errno, posix_spawn_file_actions_addopen, (void* actions, int file, Path path, int flags, mode_t mode), (actions, file, path, flags, mode), AT_FDCWD, use_of_open(flags), link_of_open(flags))
PATH_HOOK(int, errno, posix_spawn_file_actions_addchdir_np, (void* actions, Path path), (actions, path), AT_FDCWD, kRead, kLinkTarget)
/* clang-format on */

/* dlopen() searches the RUNPATH of the code to which it returns. So this hook must end with a jump, and can have no
 * buffer on its stack. CMakeLists.txt has this file optimized for that. */
HOOK(void*, dlopen, (Path path, int flags)) {
  static _Thread_local PathBuffer buffer;
  /* .NET and ctypes look a function up in the library that they name. A lookup in this library finds the hooks,
   * and then the C library. */
  if (has_private_files() && path && strcmp(path, LIBC_SO) == 0) path = own_file;
  const bool is_file = has_private_files() && path && strchr(path, '/') && !strchr(path, '$');
  const Path own = is_file ? private_path(AT_FDCWD, path, kRead, kLinkTarget, &buffer) : path;
  return NEXT(dlopen)(own == kRefused ? path : own, flags);
}

/* ---- Temporary files -------------------------------------------------------------------------------------------- */

/* Copies the random part of a name that the C library has chosen in `chosen`, and the suffix, into `pattern`. */
static void adopt_name(char* pattern, Path chosen, int suffix) {
  const size_t length = sizeof "XXXXXX" - 1 + (size_t)suffix;
  memmove(pattern + strlen(pattern) - length, chosen + strlen(chosen) - length, length);
}

static int make_temporary_file(char* pattern, int suffix, int flags) {
  Path path = pattern;
  MAP(AT_FDCWD, path, kCreate, kLinkItself, -1);
  const int file = NEXT(mkostemps64)((char*)path, suffix, flags);
  if (file >= 0) adopt_name(pattern, path, suffix);
  return file;
}

HOOK(int, mkstemp, (char* pattern)) { return make_temporary_file(pattern, 0, 0); }
HOOK(int, mkostemp, (char* pattern, int flags)) { return make_temporary_file(pattern, 0, flags); }
HOOK(int, mkstemps, (char* pattern, int suffix)) { return make_temporary_file(pattern, suffix, 0); }
ALIAS_OF_HOOK(mkstemp64, mkstemp);
ALIAS_OF_HOOK(mkostemp64, mkostemp);
ALIAS_OF_HOOK(mkstemps64, mkstemps);
ALIAS(mkostemps, make_temporary_file);
ALIAS(mkostemps64, make_temporary_file);

HOOK(char*, mkdtemp, (char* pattern)) {
  Path path = pattern;
  MAP(AT_FDCWD, path, kCreate, kLinkItself, NULL);
  if (!NEXT(mkdtemp)((char*)path)) return NULL;
  adopt_name(pattern, path, 0);
  return pattern;
}

HOOK(FILE*, tmpfile, (void)) {
  if (!has_private_files()) return NEXT(tmpfile64)();
  char path[] = P_tmpdir "/tmpfXXXXXX";
  const int file = make_temporary_file(path, 0, 0);
  if (file < 0) return NULL;
  hook_unlink(path);
  FILE* const stream = fdopen(file, "w+b");
  if (!stream) close(file);
  return stream;
}
ALIAS_OF_HOOK(tmpfile64, tmpfile);

/* ---- Calls with two paths --------------------------------------------------------------------------------------- */

HOOK(int, renameat2, (int from_at, Path from, int to_at, Path to, unsigned flags)) {
  if (has_private_files() && !may_move(from_at, from, to_at, to)) return -1;
  MAP(from_at, from, kMove, kLinkItself, -1);
  MAP(to_at, to, kMove, kLinkItself, -1);
  return NEXT(renameat2)(from_at, from, to_at, to, flags);
}
HOOK(int, renameat, (int from_at, Path from, int to_at, Path to)) {
  return hook_renameat2(from_at, from, to_at, to, 0);
}
HOOK(int, rename, (Path from, Path to)) { return hook_renameat2(AT_FDCWD, from, AT_FDCWD, to, 0); }

HOOK(int, linkat, (int from_at, Path from, int to_at, Path to, int flags)) {
  MAP(from_at, from, kSetAttributes, flags & AT_SYMLINK_FOLLOW ? kLinkTarget : kLinkItself, -1);
  MAP(to_at, to, kCreate, kLinkItself, -1);
  return NEXT(linkat)(from_at, from, to_at, to, flags);
}
HOOK(int, link, (Path from, Path to)) { return hook_linkat(AT_FDCWD, from, AT_FDCWD, to, 0); }

/* Node.js makes these two system calls without the C library's functions for them. */
HOOK(long, syscall, (long number, ...)) {
  union {
    long number;
    void* pointer;
  } words[6];
  va_list rest;
  va_start(rest, number);
  for (size_t i = 0; i < sizeof words / sizeof *words; ++i) words[i].number = va_arg(rest, long);
  va_end(rest);
  const int first = (int)words[0].number, third = (int)words[2].number;
  if (has_private_files() && number == SYS_statx)
    return hook_statx(first, words[1].pointer, third, (unsigned)words[3].number, words[4].pointer);
  if (has_private_files() && number == SYS_renameat2)
    return hook_renameat2(first, words[1].pointer, third, words[3].pointer, (unsigned)words[4].number);
  return NEXT(syscall)(number, words[0].number, words[1].number, words[2].number, words[3].number, words[4].number,
                       words[5].number);
}

/* ---- Calls that return a path ----------------------------------------------------------------------------------- */

static char* remove_layer_from(char* path) {
  const char* const known = path ? without_layer(path) : NULL;
  return known == path ? path : memmove(path, known, strlen(known) + 1);
}

HOOK(char*, getcwd, (char* buffer, size_t size)) { return remove_layer_from(NEXT(getcwd)(buffer, size)); }
HOOK(char*, __getcwd_chk, (char* buffer, size_t size, size_t capacity)) {
  return remove_layer_from(NEXT_AS(__getcwd_chk, hook___getcwd_chk)(buffer, size, capacity));
}

/* Passes a buffer of its own, because dlsym() may find the old version of realpath(), which allocates none. */
HOOK(char*, realpath, (Path path, char* resolved)) {
  char own[PATH_MAX];
  MAP(AT_FDCWD, path, kRead, kLinkTarget, NULL);
  char* const result = remove_layer_from(NEXT(realpath)(path, resolved ? resolved : own));
  return result && !resolved ? strdup(result) : result ? resolved : NULL;
}
HOOK(char*, canonicalize_file_name, (Path path)) { return hook_realpath(path, NULL); }
HOOK(char*, __realpath_chk, (Path path, char* resolved, size_t capacity)) {
  if (capacity < PATH_MAX) abort();
  return hook_realpath(path, resolved);
}

/* The links in /proc name the layer, as /proc/self/exe does for a program that the test has built. */
HOOK(ssize_t, readlinkat, (int at, Path path, char* target, size_t size)) {
  if (!has_private_files() || size == 0) return NEXT(readlinkat)(at, path, target, size);
  MAP(at, path, kRead, kLinkItself, -1);
  char* const whole = alloca(PATH_MAX + 1);
  const ssize_t got = NEXT(readlinkat)(at, path, whole, PATH_MAX);
  if (got < 0) return got;
  whole[got] = 0;
  const size_t length = strnlen(remove_layer_from(whole), size);
  memcpy(target, whole, length);
  return (ssize_t)length;
}
HOOK(ssize_t, readlink, (Path path, char* target, size_t size)) {
  return hook_readlinkat(AT_FDCWD, path, target, size);
}
HOOK(ssize_t, __readlink_chk, (Path path, char* target, size_t size, size_t capacity)) {
  if (size > capacity) abort();
  return hook_readlink(path, target, size);
}
