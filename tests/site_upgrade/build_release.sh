#!/bin/sh
# Builds the library and the programs of a release, in FOLDER/bin; what is there already stays.
#   build_release.sh REPOSITORY COMMIT FOLDER [CMAKE_OPTION...]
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
# Few large sources, hardly optimised: headers take most of the time.
if [ ! -e "$folder/build.ninja" ]; then
  cmake -S "$folder/source" -B "$folder" -G Ninja -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG="-O0 -w" -DCMAKE_C_FLAGS_DEBUG= \
    -DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=27 -DCLUSAPI_TESTS=OFF -DCLUSAPI_SAMPLES=ON "$@"
fi
cmake --build "$folder" --target clusapi clusapi_net clusnode clusctl create_cluster
