# shellcheck shell=bash
# Functions for building in a temporary folder whose path has no spaces or other special characters, which would break
# MSBuild and the builds of SQLite and OpenSSL. To be sourced.

# make_plain_folder PREFERRED: creates a temporary folder whose path has no spaces or other special characters, and
# prints that path. The folder is in PREFERRED if possible, or else in $TMPDIR or /tmp.
make_plain_folder() {
  local parent LC_ALL=C
  for parent in "$1" "${TMPDIR:-/tmp}" /tmp; do
    parent=$(realpath -- "$parent")
    if [[ $parent != *[^A-Za-z0-9/._-]* ]] && mktemp -d "$parent/.clusapi-work.XXXXXX" 2>/dev/null; then return; fi
  done
  echo "Cannot build in $1, whose path has a space or another special character. Set TMPDIR to a folder without any." >&2
  return 1
}

# move_whole FOLDER NEW_PATH: moves a folder so that it appears at NEW_PATH atomically, even across file systems.
move_whole() {
  rm -rf "$2.part"
  mv "$1" "$2.part"
  mv "$2.part" "$2"
}
