#!/bin/sh
# Builds the library as it was at an old commit, in FOLDER/bin; what is there already stays.
#   build_library.sh REPOSITORY COMMIT FOLDER [CMAKE_OPTION...]
# Ends with 77, skipped, where the history is not there: in an unpacked archive or a shallow clone.
set -eu
repository=$1 commit=$2 folder=$3
shift 3

if ! git -C "$repository" cat-file -e "$commit^{commit}" 2>/dev/null; then
  echo "the history lacks $commit"
  exit 77
fi
if [ ! -e "$folder/source" ]; then
  mkdir -p "$folder/unpacked"
  git -C "$repository" archive "$commit" | tar -x -C "$folder/unpacked"
  mv "$folder/unpacked" "$folder/source"
fi
targets=clusapi programs=OFF
if [ -e "$folder/source/src/net/module" ]; then  # with which it reaches a site, and the daemon of such a site
  targets="clusapi clusapi_net clusnode" programs=ON
fi
if [ -e "$folder/source/src/runner" ] || [ -e "$folder/source/clusnode" ]; then  # which make a real cluster
  targets="$targets clusctl create_cluster"
fi
# Few large sources, hardly optimised: headers take most of the time. Debug builds of later releases precompile them.
if [ ! -e "$folder/build.ninja" ]; then
  cmake -S "$folder/source" -B "$folder" -G Ninja -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG="-O0 -w" -DCMAKE_C_FLAGS_DEBUG= \
    -DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=27 -DCLUSAPI_TESTS=OFF -DCLUSAPI_SAMPLES=$programs "$@"
fi
# shellcheck disable=SC2086  # several words
cmake --build "$folder" --target $targets
