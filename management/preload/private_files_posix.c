#include "private_files_posix.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "posix.h"
#include "programs_posix.h"
#include "unhooked_programs_posix.h"

const char kRefused[] = "";

static const char kRoot[] = "/root";
static char layer_root[PATH_MAX / 2]; /* LAYER/root */
static size_t root_length;            /* 0 while the layer is off */
static char* kept_paths;              /* canonical paths, each ended by a null character, and then an empty one */
static bool denies_changes;
static int64_t layer_birth; /* a kept file that is older is the user's, and not the test's */

bool has_private_files(void) { return root_length != 0; }

static bool is_within(const char* path, const char* folder) {
  const size_t length = strlen(folder);
  return strncmp(path, folder, length) == 0 && (path[length] == '/' || !path[length] || length == 1);
}

const char* without_layer(const char* path) {
  const bool is_in_layer = root_length && strncmp(path, layer_root, root_length) == 0 && path[root_length] == '/';
  return is_in_layer ? path + root_length : path;
}

static bool is_kept(const char* path) {
  const char* kept = kept_paths;
  while (*kept && !is_within(path, kept)) kept += strlen(kept) + 1;
  return *kept != 0;
}

static bool holds_kept_path(const char* folder) {
  const char* kept = kept_paths;
  while (*kept && !is_within(kept, folder)) kept += strlen(kept) + 1;
  return *kept != 0;
}

/* ---- The layer's files ------------------------------------------------------------------------------------------ */

/* Returns the type and mode of a file or link, or 0 if there is none. */
static mode_t mode_of(const char* path) {
  struct stat status;
  return NEXT(fstatat)(AT_FDCWD, path, &status, AT_SYMLINK_NOFOLLOW) == 0 ? status.st_mode : 0;
}

typedef struct {
  char text[sizeof layer_root + 32];
} NameInLayer;

/* Writes LAYER/HASH, with the FNV-1a hash of `path`, and returns the end of that name. */
static char* write_marker_name(const char* path, NameInLayer* name) {
  uint64_t hash = 0xcbf29ce484222325U;
  for (; *path; ++path) hash = (hash ^ (unsigned char)*path) * 0x100000001b3U;
  return append_number(mempcpy(name->text, layer_root, root_length - sizeof kRoot + 2), hash, 16);
}

static bool is_marked(const char* path) {
  NameInLayer marker;
  write_marker_name(path, &marker);
  return mode_of(marker.text) != 0;
}

static bool mark(const char* key, const char* path) {
  NameInLayer marker;
  write_marker_name(key, &marker);
  return NEXT(symlink)(path, marker.text) == 0 || errno == EEXIST;
}

/* Returns whether `path` is the folder in which a Wine server has its socket. Hiding the host's folder gives the test
 * a server of its own, which is confined. A server that is already running would change the host's files. */
static bool is_of_wine_server(const char* path) {
  static const char kStart[] = "/server-"; /* followed by the device and the inode of the prefix */
  const char* const name = strrchr(path, '/');
  if (strncmp(name, kStart, sizeof kStart - 1) != 0 || name == path) return false;
  const char *const numbers = name + sizeof kStart - 1, *const parent = memrchr(path, '/', (size_t)(name - path));
  return !numbers[strspn(numbers, "0123456789abcdef-")] && strchr(numbers, '-') &&
         is_among(parent, "/.wine-*:/wine-*:/wine/*");
}

/* Creates the folders of the layer that lead to `in_layer`. */
static void make_parents(char* in_layer) {
  for (char* slash = in_layer + root_length - sizeof kRoot + 1; slash; slash = strchr(slash + 1, '/')) {
    *slash = 0;
    NEXT(mkdir)(in_layer, S_IRWXU);
    *slash = '/';
  }
}

static bool copy_contents(const char* from, int to) {
  enum { kChunk = 1 << 30 };
  const int source = NEXT(open)(from, O_RDONLY | O_CLOEXEC);
  if (source < 0) return false;
  ssize_t count = 0;
  do count = sendfile(to, source, NULL, kChunk);
  while (count > 0 || (count < 0 && errno == EINTR));
  close(source);
  return count == 0;
}

/* Copies a regular file under a temporary name, so that neither another process nor a kill exposes half a copy. */
static bool copy_file(const char* in_layer, const struct stat* status, bool has_contents) {
  NameInLayer temporary;
  append_number(stpcpy(write_marker_name(in_layer, &temporary), "."), (uint64_t)gettid(), 10);
  const int copy = NEXT(open)(temporary.text, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (copy < 0) return false;
  const struct timespec times[] = {status->st_atim, status->st_mtim};
  const bool is_whole = !has_contents || copy_contents(in_layer + root_length, copy);
  const bool has_owner = fchown(copy, status->st_uid, status->st_gid) == 0;
  const bool is_copied = is_whole && fchmod(copy, (status->st_mode & ALLPERMS) | (has_owner ? 0 : S_IWUSR)) == 0 &&
                         futimens(copy, times) == 0 && (NEXT(link)(temporary.text, in_layer) == 0 || errno == EEXIST);
  const int error = errno;
  close(copy);
  NEXT(unlink)(temporary.text);
  errno = error;
  return is_copied;
}

/* Copies the host's file, link or folder into the layer, but none of a folder's entries. */
static bool copy_to_layer(const char* in_layer, bool has_contents) {
  const char* const path = in_layer + root_length;
  struct stat status;
  if (NEXT(fstatat)(AT_FDCWD, path, &status, AT_SYMLINK_NOFOLLOW) != 0) return false;
  if (S_ISDIR(status.st_mode)) return NEXT(mkdir)(in_layer, status.st_mode | S_IRWXU) == 0 || errno == EEXIST;
  if (S_ISREG(status.st_mode) || !has_contents) return copy_file(in_layer, &status, has_contents);
  char target[PATH_MAX] = "";
  if (!S_ISLNK(status.st_mode)) errno = EXDEV;
  return S_ISLNK(status.st_mode) && NEXT(readlink)(path, target, sizeof target - 1) > 0 &&
         (NEXT(symlink)(target, in_layer) == 0 || errno == EEXIST);
}

/* ---- Resolving a path ------------------------------------------------------------------------------------------- */

/* A file as the program sees it. */
typedef struct {
  char* in_layer;        /* the file's path in the layer, which ends with its canonical path on the host */
  char* end;             /* the end of `in_layer` */
  mode_t own, of_host;   /* the modes in the layer and on the host; 0 if the file is absent or deleted there */
  bool has_host_parent;  /* the file's folder is the host's */
  bool is_hidden;        /* the host's file, or one of its folders, is deleted */
  bool has_passed_layer; /* the kernel would resolve the program's path differently */
} Place;

typedef enum { kFound, kNotExamined, kRestart, kTooLong } Walk;

static const char* host_path(const Place* place) {
  return place->in_layer[root_length] ? place->in_layer + root_length : "/";
}

/* Returns the path that reads the file. */
static const char* visible_path(const Place* place) {
  const bool is_merged = S_ISDIR(place->own) && S_ISDIR(place->of_host);
  return (place->own && !is_merged) || place->is_hidden ? place->in_layer : host_path(place);
}

static bool append(Place* place, const char* text, size_t length) {
  if ((size_t)(place->end - place->in_layer) + length + sizeof "/" > PATH_MAX) return false;
  place->end = mempcpy(place->end, text, length);
  *place->end = 0;
  return true;
}

static void examine_last_name(Place* place) {
  const bool has_own_parent = place->own != 0;
  const char* const path = host_path(place);
  place->has_host_parent = S_ISDIR(place->of_host);
  place->own = has_own_parent ? mode_of(place->in_layer) : 0;
  place->is_hidden = !place->has_host_parent || is_of_wine_server(path) || (has_own_parent && is_marked(path));
  place->of_host = place->is_hidden ? 0 : mode_of(path);
  place->has_passed_layer |= visible_path(place) == place->in_layer;
}

/* Replaces `path` with the target of the place's last name, which is ".." or a link, followed by `rest`. */
static Walk redirect(Place* place, bool is_link, const char* rest, char path[PATH_MAX]) {
  char target[PATH_MAX];
  const ssize_t length = is_link ? NEXT(readlink)(visible_path(place), target, sizeof target) : 0;
  if (length < 0) return kTooLong;
  char* const begin = place->in_layer + root_length;
  char* const slash = strrchr(begin, '/');
  place->end = !slash || (length > 0 && target[0] == '/') ? begin : slash;
  if (!append(place, "/", length == 0 || target[0] != '/') || !append(place, target, (size_t)length) ||
      !append(place, rest, strlen(rest)))
    return kTooLong;
  memcpy(path, begin, (size_t)(place->end - begin) + 1);
  return kRestart;
}

/* Follows the absolute `path` name by name. Stops with kNotExamined where the kernel must go on: at a missing folder,
 * and in the folders whose files are no data. */
static Walk walk(char path[PATH_MAX], LastLink link, Place* place) {
  const char* rest = without_layer(path);
  place->has_passed_layer |= rest != path;
  place->end = mempcpy(place->in_layer, layer_root, root_length);
  *place->end = 0;
  place->own = place->of_host = S_IFDIR;
  place->is_hidden = false;
  while (*(rest += strspn(rest, "/"))) {
    const char* const name = rest;
    const size_t length = strcspn(name, "/");
    rest += length;
    if (length == 2 && name[0] == '.' && name[1] == '.') return redirect(place, false, rest, path);
    if (length == 1 && name[0] == '.') continue;
    if (!append(place, "/", 1) || !append(place, name, length)) return kTooLong;
    examine_last_name(place);
    const mode_t mode = place->own ? place->own : place->of_host;
    if (S_ISLNK(mode) && (*rest || link == kLinkTarget)) return redirect(place, true, rest, path);
    const bool is_last = !rest[strspn(rest, "/")];
    if (is_among(host_path(place), "/dev:/proc:/sys") || (*rest && !S_ISDIR(mode) && (mode || !is_last)))
      return append(place, rest, strlen(rest)) ? kNotExamined : kTooLong;
  }
  return kFound;
}

/* Stores the host's path of an open folder, or of the current folder, and returns its length. */
static long path_of_folder(int folder, char path[PATH_MAX]) {
  char link[40];
  append_number(stpcpy(link, "/proc/self/fd/"), (uint64_t)folder, 10);
  const long length =
      folder == AT_FDCWD ? NEXT(syscall)(SYS_getcwd, path, PATH_MAX) - 1 : NEXT(readlink)(link, path, PATH_MAX - 1);
  if (length <= 0 || path[0] != '/') return 0;
  path[length] = 0;
  return length;
}

/* Returns kRestart for a loop of links. */
static Walk resolve(int at, const char* given, LastLink link, Place* place) {
  enum { kMostRestarts = 256 };
  char path[PATH_MAX];
  const long start = given[0] == '/' ? 0 : path_of_folder(at, path);
  if ((given[0] != '/' && start == 0) || (size_t)start + strlen(given) + sizeof "/" > sizeof path) return kTooLong;
  stpcpy(stpcpy(path + start, start ? "/" : ""), given);
  Walk result = kRestart;
  for (int restarts = 0; result == kRestart && restarts < kMostRestarts; ++restarts) result = walk(path, link, place);
  return result;
}

/* ---- Preparing a change ----------------------------------------------------------------------------------------- */

static bool may_write(const char* path) { return NEXT(faccessat)(AT_FDCWD, path, W_OK, AT_EACCESS) == 0; }

/* Returns whether the user could add or remove the place's name without confinement. */
static bool may_change_parent(Place* place) {
  if (!place->has_host_parent) return true;
  char* const slash = strrchr(place->in_layer, '/');
  *slash = 0;
  const bool may = may_write(host_path(place));
  *slash = '/';
  return may;
}

/* Moves all entries of a merged folder into the layer. If `must_be_empty`, fails at the first entry instead. */
static bool take_entries(const char* path, bool must_be_empty) {
  DIR* const folder = opendir(path);
  bool is_done = folder != NULL;
  for (const struct dirent* entry = NULL; is_done && (entry = readdir(folder));) {
    if (is_among(entry->d_name, ".:..")) continue;
    PathBuffer buffer;
    errno = ENOTEMPTY;
    is_done = !must_be_empty && private_path(dirfd(folder), entry->d_name, kMove, kLinkItself, &buffer) != kRefused;
  }
  const int error = errno;
  if (folder) closedir(folder);
  errno = error;
  return is_done;
}

/* Returns whether a call fails by itself, or changes no file, whichever of the two files it gets. */
static bool changes_nothing(const Place* place, Use use) {
  const mode_t mode = place->own ? place->own : place->of_host;
  switch (use) {
    case kRead:
    case kReadData:
      return true;
    case kCreate:
    case kMakeEntry:
      return mode != 0;
    case kWrite:
    case kOverwrite:
      return mode != 0 && !S_ISREG(mode);
    default:
      return mode == 0 && use != kMove;
  }
}

static bool fail_with(int error) {
  errno = error;
  return false;
}

/* Makes the layer's file a full substitute of the host's, as far as `use` needs that. */
static bool prepare_change(Place* place, Use use) {
  const bool removes = use == kRemoveFile || use == kRemoveFolder || use == kMove;
  const mode_t mode = place->own ? place->own : place->of_host;
  if (use == kRemoveFile && S_ISDIR(mode)) return fail_with(EISDIR);
  if (use == kRemoveFolder && !S_ISDIR(mode)) return fail_with(ENOTDIR);
  if (removes && holds_kept_path(host_path(place))) return fail_with(use == kMove ? EBUSY : ENOTEMPTY);
  if ((removes || mode == 0) && !may_change_parent(place)) return false;
  if (!removes && use != kSetAttributes && !place->own && place->of_host && !may_write(host_path(place))) return false;
  if (!place->own) make_parents(place->in_layer);
  if (!place->of_host) return true;
  if (!place->own && !copy_to_layer(place->in_layer, use != kOverwrite && use != kRemoveFile)) return false;
  if (removes && S_ISDIR(mode) && !take_entries(host_path(place), use == kRemoveFolder)) return false;
  if (use == kMove && S_ISDIR(mode)) NEXT(chmod)(place->in_layer, place->of_host | S_IRWXU);
  return !removes || mark(host_path(place), host_path(place));
}

static void explain_denial(const char* cause, const char* path) {
  char line[PATH_MAX + 200];
  const char* const end = stpcpy(stpcpy(stpcpy(stpcpy(line, "clusctl: "), cause), path),
                                 ". To allow that, use --writable PATH, or the fixture's option of that name.\n");
  NEXT(syscall)(SYS_write, STDERR_FILENO, line, end - line);
}

/* Refuses a session's change, and says why once. Is silent about hidden folders, where PowerShell tries to cache. */
static const char* deny(const char* path) {
  static atomic_bool has_explained;
  if (!strstr(path, "/.") && !atomic_exchange(&has_explained, true)) explain_denial("A session may not change ", path);
  errno = EACCES;
  return kRefused;
}

/* Returns when a file was created, in nanoseconds, or 0 if the file is missing. */
static int64_t birth_of(const char* path) {
  struct statx status;
  if (NEXT(statx)(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW, STATX_BTIME | STATX_MTIME, &status) != 0) return 0;
  const struct statx_timestamp time = status.stx_mask & STATX_BTIME ? status.stx_btime : status.stx_mtime;
  return time.tv_sec * 1000000000 + time.tv_nsec;
}

/* Returns whether the place is a kept file that the user had before the test. The first kept path is the state folder. */
static bool is_file_of_user(const Place* place) {
  const char* const path = host_path(place);
  return place->of_host && is_kept(path) && !is_within(path, kept_paths) && birth_of(path) < layer_birth;
}

/* Returns what follows the deepest folder that `path` has in common with a kept path outside the state folder. */
static const char* below_common_folder(const char* path) {
  const char* rest = path;
  for (const char* kept = kept_paths; *kept; kept += strlen(kept) + 1) {
    if (is_within(kept, kept_paths)) continue;
    for (size_t i = 0; path[i] && path[i] == kept[i]; ++i)
      if (path[i] == '/' && path + i > rest) rest = path + i;
  }
  return rest;
}

/* Returns whether `path` is a by-product: a temporary file, a cache, or coverage data. A hidden or
 * temporary folder does not count if it also holds the user's work, as the workspace of a CI server does. */
static bool is_scratch(const char* path) {
  const char* const rest = below_common_folder(path);
  const size_t temporary = is_among(path, "/tmp/*:/run/*") ? strlen("/tmp")
                           : is_within(path, "/var/tmp")   ? strlen("/var/tmp")
                                                           : 0;
  return (temporary && rest <= path + temporary) || strstr(rest, "/.") || strstr(rest, "/__pycache__/") ||
         strstr(rest, ".gcda");
}

static const char kAnyName[] = ".";

/* Records which of the user's files may be copied to `path` in the layer. A scratch file only counts as a copy of a
 * file with its name. Any other file may be an archive. */
static bool note_possible_copy(const char* path) {
  return mark(is_scratch(path) ? strrchr(path, '/') + 1 : kAnyName, path);
}

static bool read_marker(const char* key, char path[PATH_MAX]) {
  NameInLayer marker;
  write_marker_name(key, &marker);
  return NEXT(readlink)(marker.text, path, PATH_MAX - 1) > 0;
}

/* The keys of the markers of opened files are neither paths nor names. */
static const char kAnyInode[] = "inode/";

typedef struct {
  char text[sizeof kAnyInode + sizeof "/" + 32];
} InodeKey;

/* Stores the key under which a file is marked as opened, which stays the same when the file is renamed. Returns false
 * if `path` leads to no regular file. */
static bool find_inode_key(int at, const char* path, InodeKey* key) {
  struct stat status;
  if (NEXT(fstatat)(at, path, &status, AT_EMPTY_PATH) != 0 || !S_ISREG(status.st_mode)) return false;
  append_number(stpcpy(append_number(stpcpy(key->text, kAnyInode), status.st_dev, 16), "/"), status.st_ino, 16);
  return true;
}

static void note_opened(int at, const char* path) {
  InodeKey key;
  if (find_inode_key(at, path, &key)) mark(key.text, ".");
}

/* A path that is not examined may lead to a file of the user through /proc. */
static void note_access(Walk result, const Place* place, Use use) {
  const bool reaches_data = use == kReadData || use == kWrite || use == kSetAttributes; /* the last is also link() */
  if (reaches_data && (result == kNotExamined || (result == kFound && is_file_of_user(place))))
    note_opened(AT_FDCWD, host_path(place));
}

void note_if_unhooked(const char* program) {
  if (bypasses_c_library(program)) mark(kAnyInode, program);
}

static bool may_delete(const Place* place) {
  char copy[PATH_MAX] = "";
  if (!S_ISREG(place->of_host) || !is_file_of_user(place)) return true;
  InodeKey key;
  if (!find_inode_key(AT_FDCWD, host_path(place), &key) || (!is_marked(key.text) && !is_marked(kAnyInode))) return true;
  if (!read_marker(strrchr(host_path(place), '/') + 1, copy) && !read_marker(kAnyName, copy)) return true;
  explain_denial("One of your files cannot be deleted, because it may have been copied to the discarded file ", copy);
  return fail_with(EACCES);
}

bool may_move(int from_at, const char* from, int to_at, const char* to) {
  const int error = errno;
  PathBuffer buffer;
  Place place = {.in_layer = buffer.text};
  const bool is_kept_file =
      from && to && resolve(from_at, from, kLinkItself, &place) == kFound && is_file_of_user(&place);
  const bool is_lost = is_kept_file && resolve(to_at, to, kLinkItself, &place) == kFound && !is_kept(host_path(&place));
  if (is_lost) {
    explain_denial("One of your files would be lost if it moved to ", host_path(&place));
    mark(kAnyName, host_path(&place)); /* the program may copy and delete the file instead */
  }
  errno = is_lost ? EACCES : error;
  return !is_lost;
}

const char* private_path_of_open_file(int file, PathBuffer* buffer) {
  char path[PATH_MAX];
  if (file < 0 || (fcntl(file, F_GETFL) & O_ACCMODE) != O_RDONLY || path_of_folder(file, path) == 0 ||
      without_layer(path) != path)
    return NULL;
  const char* const own = private_path(AT_FDCWD, path, kSetAttributes, kLinkItself, buffer);
  return own == path ? NULL : own;
}

const char* private_path(int at, const char* path, Use use, LastLink link, PathBuffer* buffer) {
  if (!root_length || !path || !*path) return path;
  const int error = errno;
  Place place = {.in_layer = buffer->text};
  const Walk result = resolve(at, path, link, &place);
  note_access(result, &place, use);
  if (result == kFound && !changes_nothing(&place, use) && !is_kept(host_path(&place))) {
    if (denies_changes) return deny(host_path(&place));
    if (!prepare_change(&place, use)) return kRefused;
    const bool adds_data = use == kCreate || use == kWrite || use == kOverwrite || use == kMove;
    if (adds_data && !note_possible_copy(host_path(&place))) return kRefused;
    path = place.in_layer;
  } else if (result == kFound && use == kRemoveFile && !may_delete(&place)) {
    return kRefused;
  } else if (place.has_passed_layer) {
    if (result == kRestart || result == kTooLong) {
      errno = result == kRestart ? ELOOP : ENAMETOOLONG;
      return kRefused;
    }
    path = visible_path(&place);
  }
  errno = error;
  return path;
}

/* ---- Listings --------------------------------------------------------------------------------------------------- */

Listing listing_of(int folder, PathBuffer* in_layer) {
  char path[PATH_MAX];
  const size_t length = (size_t)path_of_folder(folder, path);
  if (length == 0 || root_length + length + NAME_MAX + sizeof "/" > PATH_MAX) return kUnchanged;
  /* The layer is in the state folder, and leads back to it. A recursive listing of the state folder would never end. */
  if (strcmp(path, layer_root) == 0) return kUnlisted;
  stpcpy(stpcpy(in_layer->text, layer_root), length == 1 ? "" : path);
  return S_ISDIR(mode_of(in_layer->text)) ? kMerged : kUnchanged;
}

bool is_entry_of_host(const PathBuffer* in_layer, const char* name) {
  char path[PATH_MAX];
  stpcpy(stpcpy(stpcpy(path, in_layer->text + root_length), "/"), name);
  return !is_marked(path) && mode_of(path) != 0;
}

/* ---- Start ------------------------------------------------------------------------------------------------------ */

/* Appends the canonical form of `path` and a null character to the kept paths, whose size is `size`. */
static size_t keep(const char* path, size_t size) {
  char real[PATH_MAX];
  char* const longer = NEXT(realpath)(path, real) ? realloc(kept_paths, size + strlen(real) + 2) : NULL;
  if (!longer) return size;
  kept_paths = longer;
  char* const end = stpcpy(longer + size, real) + 1;
  *end = 0;
  return (size_t)(end - longer);
}

void begin_private_files(const char* lines, bool is_strict) {
  char layer[PATH_MAX] = "";
  size_t size = 0;
  for (size_t length = 0; *lines; lines += length + strspn(lines + length, "\n")) {
    length = strcspn(lines, "\n");
    char line[PATH_MAX] = "";
    if (length < sizeof line) memcpy(line, lines, length);
    if (line[0] == kLayerLine && (NEXT(mkdir)(line + 1, S_IRWXU) == 0 || errno == EEXIST))
      NEXT(realpath)(line + 1, layer);
    if (line[0] != kSharedLine || is_strict) size = keep(line + 1, size);
  }
  if (!layer[0] || !kept_paths || strlen(layer) + sizeof kRoot > sizeof layer_root) return;
  denies_changes = is_strict;
  layer_birth = birth_of(layer);
  root_length = (size_t)(stpcpy(stpcpy(layer_root, layer), kRoot) - layer_root);
  note_opened(STDIN_FILENO, "");
}
