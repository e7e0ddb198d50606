#pragma once
/* Gives a confined Linux process private files: its changes outside the kept paths succeed, but go into a folder of the
 * test, the *layer*. Only the processes of that test see them. This needs no namespace, which containers and some
 * distributions deny. src/launch/confinement.hpp lists the kept paths and names the layer.
 *
 *   LAYER/root/PATH   the changed or new file PATH, or a folder that leads to one
 *   LAYER/HASH        a link to PATH, which says that the host's PATH was deleted or renamed, with all below it
 *   LAYER/NAMEHASH    a link to a discarded file that may be a copy of the user's files of that name
 *   LAYER/INODEHASH   says that a program has opened or linked one of the user's kept files
 *
 * A folder that the host has keeps its identity, and listings_posix.c adds the layer's entries to its listing.
 *
 * The layer is a convenience, and not the protection: a call that bypasses the hooks of file_hooks_posix.c reads the
 * host's files, and the kernel denies its changes (confine_posix.h). Thread-safe. Only kMove and kRemoveFolder allocate
 * memory, so the other uses are safe after vfork(). */
#include <limits.h>
#include <stdbool.h>

/* What a call does with a path. */
typedef enum {
  kRead,          /* reads a folder, or a file's attributes */
  kReadData,      /* opens a file for reading */
  kCreate,        /* fails if the path exists */
  kMakeEntry,     /* as kCreate, but of a folder, a symbolic link or a special file, which holds no data */
  kWrite,         /* opens a file for writing, and may create it */
  kOverwrite,     /* as kWrite, but discards the contents */
  kSetAttributes, /* changes the mode, the owner or the times, or needs a file or folder in the layer */
  kRemoveFile,
  kRemoveFolder,
  kMove /* renames the path, or renames another path over it */
} Use;

typedef enum { kLinkItself, kLinkTarget } LastLink;

typedef struct {
  char text[PATH_MAX];
} PathBuffer;

/* Turns the layer on. `lines` is the value of CLUSCTL_WRITABLE_PATHS. If `is_strict`, as in a session, the process
 * reads the layer, but its own changes outside the kept paths fail. Call this once, before main(). */
void begin_private_files(const char* lines, bool is_strict);

bool has_private_files(void);

/* Returns the path that a call must use instead of `path`, which is relative to the folder `at`. The result is `path`
 * itself or lies in `buffer`. Prepares the layer for `use`. If the call must fail, sets errno and returns kRefused.
 * Refuses to delete a file that the user had before the test, if the program has opened the file and may have
 * copied it into the layer: a move by copying and deleting would lose the file. */
const char* private_path(int at, const char* path, Use use, LastLink link, PathBuffer* buffer);
extern const char kRefused[];

/* Counts every file as opened if the calls of `program` bypass the hooks, because such a program reads files unseen. */
void note_if_unhooked(const char* program);

/* As private_path() for kSetAttributes, but of an open file. Returns null if the call may use the descriptor. */
const char* private_path_of_open_file(int file, PathBuffer* buffer);

/* Returns whether a rename may go on. Otherwise says why, and sets errno: a file that the user had before the test must
 * not move from a kept path into the layer, where the file would be lost. */
bool may_move(int from_at, const char* from, int to_at, const char* to);

/* Returns the path by which the program knows a file, given the file's absolute path on the host. */
const char* without_layer(const char* path);

/* How the entries of an open folder differ from those that the kernel lists. */
typedef enum { kUnchanged, kMerged, kUnlisted } Listing;

/* Examines an open folder. For kMerged, stores the folder's path in the layer in `in_layer`. */
Listing listing_of(int folder, PathBuffer* in_layer);

/* Returns whether the host has an entry `name` in a merged folder, and the program has not deleted that entry. */
bool is_entry_of_host(const PathBuffer* in_layer, const char* name);
