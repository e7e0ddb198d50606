#!/usr/bin/env bash
# Builds form_cluster.c in one of the ways in which a program of somebody else comes to the library, and runs it.
#   consume.sh pkg_config|find_package|fetch_content|plain_cmake SOURCE BUILD [COMPILER LAUNCHER]
# The ways that end in _example run the examples of an installation instead.
# SOURCE is this project, BUILD its build folder; both are only read. Exit status: 0 passed, 77 skipped, else failed.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
way=$1 source=$2 build=$3 launcher=${4-}

temp=$(mktemp -d "${TMPDIR:-/tmp}/clusapi-consumer.XXXXXX")
trap 'rm -rf "$temp"' EXIT
prefix="$temp/Jörg's prefix"
for variable in ${!GIT_*}; do unset "$variable"; done   # of a hook that runs the tests

install_library() {  # without the daemon, which need not be built
  for component in system common; do cmake --install "$build" --prefix "$prefix" --component "$component" >/dev/null; done
}

expect_nodes() {
  local printed
  printed=$(CLUSAPI_STATE_DIR=$temp/state "$@")
  echo "$printed"
  [[ $printed == $'N1\nN2\nN3' ]] || { echo "FAILED: expected the nodes N1, N2 and N3"; exit 1; }
}

pkg_config() {
  command -v pkg-config >/dev/null || { echo "skipped: there is no pkg-config"; exit 77; }
  prefix=$temp/installed  # a shell would split what pkg-config prints of a path with a space
  install_library
  PKG_CONFIG_PATH=$(dirname "$(find "$prefix" -name clusapi.pc)")
  export PKG_CONFIG_PATH
  # shellcheck disable=SC2046  # several words
  cc $(pkg-config --cflags clusapi) "$here/form_cluster.c" -o "$temp/form_cluster" $(pkg-config --libs clusapi)
  LD_LIBRARY_PATH=$(pkg-config --variable=libdir clusapi) expect_nodes "$temp/form_cluster"
}

find_package() {
  install_library
  cmake -S "$here/find_package" -B "$temp/build" -DCMAKE_PREFIX_PATH="$prefix"
  cmake --build "$temp/build"
  expect_nodes "$temp/build/form_cluster"
}

# The examples of the installation, which are to stay short.
copy_example() {
  install_library
  cp -r "$prefix/share/clusapi/examples/$1" "$temp/example"
  # conftest.py does not count, because a user of pip does not need it.
  (($(find "$temp/example" -type f ! -name conftest.py -exec cat {} + | wc -l) < 20)) || { echo "FAILED: the example has 20 lines or more"; exit 1; }
}

ctest_example() {
  copy_example ctest
  cmake -S "$temp/example" -B "$temp/build" -DCMAKE_PREFIX_PATH="$prefix"
  cmake --build "$temp/build"
  ctest --test-dir "$temp/build" --output-on-failure --no-tests=error
}

pytest_example() {
  command -v pytest-3 >/dev/null || { echo "skipped: there is no pytest-3"; exit 77; }
  copy_example pytest
  cd "$temp/example"
  env -u CLUSAPI_LIBRARY PYTHONPATH="$prefix/share/clusapi/python" pytest-3 --basetemp="$temp/pytest"
}

suite_example() { long_example suite; }
agents_example() { long_example agents; }

long_example() {
  install_library
  cp -r "$prefix/share/clusapi/examples/$1" "$temp/example"
  cmake -S "$temp/example" -B "$temp/build" -DCMAKE_PREFIX_PATH="$prefix"
  cmake --build "$temp/build"
  ctest --test-dir "$temp/build" --output-on-failure --no-tests=error
}

# Runs a command without a network. Where no namespace can be made, CMake is only kept from downloading.
offline() {
  if unshare --net --map-root-user true 2>/dev/null; then
    unshare --net --map-root-user "$@"
  else
    "$@" -DCLUSAPI_SQLITE_URL="file://$temp/nothing"
  fi
}

# As on a computer that has never run our scripts, and has no network: SQLite is the system's. The copy has only
# the library, which so cannot depend on management, clusnode or tools.
plain_cmake() {
  CLUSAPI_CACHE=$temp/cache offline cmake -S "$source" -B "$temp/whole" -DCLUSAPI_TESTS=OFF
  mkdir "$temp/source"
  cp -r "$source"/{CMakeLists.txt,LICENSE,exports.def,cmake,include,scripts,src} "$temp/source"
  CLUSAPI_CACHE=$temp/cache offline cmake -S "$temp/source" -B "$temp/build" \
    -DCLUSAPI_{TESTS,SAMPLES,INSTALL}=OFF 2>&1 | tee "$temp/configured"
  grep -q 'There is no source of SQLite' "$temp/configured" || { echo "FAILED: no word of the system's SQLite"; exit 1; }
  cmake --build "$temp/build" --parallel "$(nproc)" --target clusapi
  cc -I"$source/include" "$here/form_cluster.c" -o "$temp/form_cluster" -L"$temp/build/bin" -lclusapi
  LD_LIBRARY_PATH=$temp/build/bin expect_nodes "$temp/form_cluster"
}

# Without a network, too.
fetch_content() {
  local commit problem from=()
  if commit=$(git -C "$source" rev-parse HEAD 2>&1) && problem=$(git ls-remote "file://$source" HEAD 2>&1); then
    echo "From git: $commit"
    git -C "$source" diff --quiet HEAD || echo "What is not committed is not tested."
    from=(-DCLUSAPI_REPOSITORY="file://$source" -DCLUSAPI_COMMIT="$commit")
  else
    echo "Not from git but from the folder $source: ${problem:-$commit}"
    from=(-DFETCHCONTENT_SOURCE_DIR_CLUSAPI="$source")
  fi
  if [[ -n $launcher ]]; then
    export CCACHE_BASEDIR=$temp
    from+=(-DCMAKE_C_COMPILER_LAUNCHER="$launcher" -DCMAKE_CXX_COMPILER_LAUNCHER="$launcher")
  fi
  offline cmake -S "$here/fetch_content" -B "$temp/build" "${from[@]}"
  cmake --build "$temp/build" --parallel "$(nproc)"
  expect_nodes "$temp/build/form_cluster"
  (($(find "$temp/build" -name '*.o' | wc -l) < 100)) || { echo "FAILED: the sources were not compiled in batches"; exit 1; }
  [[ -z $(find "$temp/build" -name 'libresutils.so*') ]] || { echo "FAILED: resutils was built unasked"; exit 1; }
  cmake --build "$temp/build" --parallel "$(nproc)" --target resutils
  cmake --install "$temp/build" --prefix "$prefix"
  [[ ! -e $prefix ]] || { echo "FAILED: the program's installation has files of the library:"; find "$prefix"; exit 1; }
}

"$way"
