#!/usr/bin/env bash
# Builds and installs the project by the README's commands, with the newest g++, CMake and libraries of conda-forge.
# Then it creates a cluster, and runs the tests of the network module. A deprecated call is an error. Needs micromamba.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=scripts/versions
. scripts/versions

tools=$clusapi_cache/newest work=$PWD/build/newest-tools
install_newest() {
  micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$tools/$1" "${@:2}"
  micromamba list --prefix "$tools/$1" | awk -v names=" ${*:2} " 'index(names, " " $1 " ") { print $1, $2 }'
}
# CMake has a prefix of its own, because its dependencies would hold OpenSSL back. spdlog brings the fmt that fits it.
install_newest cmake cmake
install_newest compiler gxx libboost-headers spdlog nlohmann_json zlib cli11 openssl gtest

# conda-forge lacks these dependencies of clusnode, or ties them to an older OpenSSL. The compiler gets links to the
# system's, because /usr/include would hide its own C library.
rm -rf "$work"
mkdir -p "$work"/system/{include,lib}
ln -s /usr/include/{libmnl,nghttp2,protozero,systemd} "$work/system/include"
ln -s "/usr/lib/$(gcc -print-multiarch)"/{libmnl.so,libnghttp2.a,libsystemd.so} "$work/system/lib"

export PATH=$tools/compiler/bin:$tools/cmake/bin:$PATH CC=gcc CXX=g++ CXXFLAGS=-Werror=deprecated-declarations
export LDFLAGS=-Wl,--allow-shlib-undefined  # this linker does not look for the libraries that the system's libsystemd needs
export CMAKE_PREFIX_PATH=$tools/compiler:$work/system
cmake -S . -B "$work/build" -DCLUSAPI_TESTS=OFF -DFETCHCONTENT_FULLY_DISCONNECTED=ON | tee "$work/configured"
grep -q 'builds: .*the network module, clusnode' "$work/configured" || { echo "FAILED: a part was left out"; exit 1; }
cmake --build "$work/build" --parallel "$(nproc)" >"$work/built"
cmake --install "$work/build" --prefix "$work/installed" >/dev/null

cmake -S tests/consumers/find_package -B "$work/consumer" -DCMAKE_PREFIX_PATH="$work/installed" >/dev/null
cmake --build "$work/consumer" >/dev/null
nodes=$(CLUSAPI_STATE_DIR=$work/state "$work/consumer/form_cluster")
[[ $nodes == $'N1\nN2\nN3' ]] || { echo "FAILED: the cluster has the nodes '$nodes'"; exit 1; }

cmake -S . -B "$work/build" -DCLUSAPI_TESTS=ON -DCLUSAPI_ALL_TESTS=ON >/dev/null
cmake --build "$work/build" --parallel "$(nproc)" --target net_tests >>"$work/built"
ctest --test-dir "$work/build" --output-on-failure --no-tests=error -R '^net_tests$'
