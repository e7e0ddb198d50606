#!/usr/bin/env bash
# Plays the commands of one section of docs/guides/resource-dlls.md as they are written.
#   page_test.sh linux|wine|windows PROCESSOR FOLDER
# FOLDER is an unpacked package, or a build tree, of which a package's folders are made. PROCESSOR is x64 or x86.
set -euo pipefail
source=$(cd "$(dirname "$0")/../.." && pwd)
section=$1 processor=$2 folder=$(cd "$3" && pwd)

temp=$(mktemp -d "${TMPDIR:-/tmp}/clusapi page.XXXXXX") # with a space, as in "Program Files"
trap 'rm -rf "$temp"' EXIT
mkdir "$temp/package" "$temp/tools"
cd "$temp/package"
if [[ ! -e $folder/CMakeCache.txt ]]; then
  ln -s "$folder"/* .
elif [[ $section == linux ]]; then
  mkdir -p share/clusapi
  ln -s "$source/samples" share/clusapi/
  ln -s "$folder/bin" "$source/include" .
  ln -s bin lib
else
  mkdir "$processor"
  ln -s "$folder/bin" "$folder/lib" "$source/include" "$processor/"
  ln -s "$source/samples" .
fi

# The first block of code under a heading.
block() {
  local commands
  commands=$(awk -v heading="### $1" '$0 == heading { found = 1 } found && /^```/ { if (inside++) exit; next } inside' \
    "$source/docs/guides/resource-dlls.md")
  if [[ $processor == x86 ]]; then commands=${commands//x64/x86} commands=${commands//x86_64/i686}; fi
  printf '%s\n' "$commands"
}

# `wine` is that of this project, which has a folder of its own for each processor.
printf '#!/bin/sh\nexec "%s/scripts/wine" "$@"\n' "$source" >"$temp/tools/wine"
chmod +x "$temp/tools/wine"
export PATH=$temp/tools:$PATH
unset CLUSAPI_CONFIG CLUSAPI_STATE_DIR

case $section in
  linux) sh -ec "$(block 'On Linux')" ;;
  wine) sh -ec "$(block 'Under Wine')" ;;
  windows) # clusctl is only the way to a cmd of that processor
    block 'On Windows' | sed 's/$/\r/' >page.cmd
    wine "$processor/bin/clusctl.exe" run -- cmd /c page.cmd
    ;;
esac </dev/null 2>&1 | tr -d '\r' | tee "$temp/output"

fail() { echo "FAILED: $*" && exit 1; }
grep -qx 'Passed\.' "$temp/output" || fail "the sample's test has not passed"
grep -qF 'IsAlive of "File" returned FALSE' "$temp/output" || fail "nothing tells of the failed health check"
# On busy cores any call may be slow.
if grep 'Rule [a-z-]*:' "$temp/output" | grep -qv slow-call; then fail "the sample breaks a rule"; fi
