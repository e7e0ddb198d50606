#!/usr/bin/env bash
# Unpacks a package of build/packages into an empty folder, and does the main job there: creates a cluster, shows it, builds
# the samples with the package's headers and library, and runs some of those.
#   packages_test.sh deb|tar|zip_x64|zip_x86 VERSION
# Exit status: 0 passed, 77 skipped, else failed.
set -euo pipefail
source=$(cd "$(dirname "$0")/../.." && pwd)
case=$1 version=$2
packages=$source/build/packages

temp=$(mktemp -d "${TMPDIR:-/tmp}/clusapi packages.XXXXXX")   # with a space, as in "Program Files"
trap 'rm -rf "$temp"' EXIT
unpacked=$temp/unpacked
mkdir "$unpacked"
cd "$temp"

fail() { echo "FAILED: $*"; exit 1; }

# The one package of a name's end.
package() {
  local found=("$packages/"*"$1")
  [[ ${#found[@]} == 1 && -e ${found[0]} ]] || fail "there is not one $packages/*$1: run scripts/package"
  [[ ${found[0]} == *"$version"* ]] || fail "${found[0]} is not of version $version"
  echo "${found[0]}"
}

emulator=() suffix='' system=() samples=share/clusapi/samples
run() {
  echo "\$ ${*##*/}"
  "${emulator[@]}" "$@" </dev/null 2>&1 | tr -d '\r' | tee output
  ((PIPESTATUS[0] == 0)) || fail "$1 ended with an error"
}
expect() { grep -qE "$1" output || fail "it does not print '$1'"; }

# The sample that comes with the package, and the one that was built from its source.
resource_dlls() {
  local prefix=$1 clusctl=$1/bin/clusctl$suffix dlls dll
  if ((${#emulator[@]})); then
    dlls=("$prefix/bin/sample_resource.dll" samples-build/resource_dll/sample_resource.dll)
  else
    dlls=("$prefix"/lib*/clusapi/sample_resource.so samples-build/resource_dll/sample_resource.so)
    [[ $(PKG_CONFIG_PATH=$prefix/lib/pkgconfig pkg-config --libs resutils) == *-lresutils*-lclusapi* ]] ||
      fail "pkg-config does not know resutils"
  fi
  for dll in "${dlls[@]}"; do
    [[ -s $dll ]] || fail "$dll is missing"
    ((runs)) || continue
    run "$clusctl" run --resource-dll "Sample File=$dll" --node N1,N2 -- "$clusctl" type show "Sample File"
    if grep -q '^clusctl: ' output; then fail "$dll is not loaded"; fi
  done
}

cluster_files() {
  local clusctl=$1/bin/clusctl$suffix files=("$samples"/../clusters/*.json) file
  [[ ${#files[@]} == 4 && -s $samples/../cluster.schema.json ]] || fail "cluster files or their schema are missing"
  [[ -d $samples/../examples ]] || fail "the examples of tests are missing"
  ((runs)) || return 0
  for file in "${files[@]}"; do run "$clusctl" run --from "$file" -- "$clusctl" group list; done
}

ctest_example() {
  cmake -S "$samples/../examples/ctest" -B example-build -DCMAKE_PREFIX_PATH="$1" "${system[@]}" \
    -DCMAKE_CROSSCOMPILING_EMULATOR="${emulator[*]}"
  cmake --build example-build
  if ((runs)); then ctest --test-dir example-build --output-on-failure --no-tests=error; fi
}

# The commands of docs/guides/resource-dlls.md, as they are written there.
commands_of_page() { "$source/tests/host/page_test.sh" "$@" || fail "the commands of the page for $1 do not work"; }

# In a folder that has bin, include and lib.
main_job() {
  local prefix=$1 programs=$1/bin name
  if ((${#emulator[@]})); then CLUSAPI_STATE_DIR="Z:${temp//\//\\}\\state"; else CLUSAPI_STATE_DIR=$temp/state; fi
  export CLUSAPI_STATE_DIR
  if ((runs)); then
    run "$programs/create_cluster$suffix" --name C1 --node N1 --node N2
    expect '^Cluster C1 is formed of 2 nodes '
    run "$programs/clusctl$suffix" show
    expect '^ *N2 .*Up'
  fi
  if ! { cmake -S "$samples" -B samples-build -DCMAKE_PREFIX_PATH="$prefix" "${system[@]}" && cmake --build samples-build; } >log 2>&1
  then
    tail -n 30 log
    fail "the samples cannot be built"
  fi
  for name in clusctl console_caller create_cluster cluster_info watch_cluster registry_example spread_groups clushost; do
    [[ -e $programs/$name$suffix ]] || fail "$name is missing"
  done
  if ((${#emulator[@]} == 0)); then
    run "$programs/clusnode" --version
    for name in clusnode clusapi-etcd clusapi-runner; do
      [[ -e $prefix/lib/systemd/system/$name.service ]] || fail "the unit $name is missing"
    done
    [[ -s $prefix/share/bash-completion/completions/clusnode ]] || fail "the completion of clusnode is missing"
    [[ -s $prefix/share/clusapi/prometheus/alerts.yml ]] || fail "the alert rules are missing"
    [[ $(ldd "$programs/clusnode") != *nghttp2* ]] || fail "clusnode needs the nghttp2 of the system"
    for name in nghttp2 protozero; do
      grep -qx "$name" "$prefix/share/doc/clusapi/THIRD-PARTY-NOTICES.txt" || fail "the license of $name is missing"
    done
  fi
  if ((runs)); then   # only the network module reads certificates
    echo '{"engine": "clusnode", "clusnode": {"machines": ["127.0.0.1"], "certificate": "site.json"}}' >site.json
    for name in cluster_info "clusctl cluster list"; do
      read -ra words <<<"$name"
      CLUSAPI_CONFIG=site.json "${emulator[@]}" "$programs/${words[0]}$suffix" "${words[@]:1}" </dev/null >output 2>&1 || true
      expect 'certificate .*site.json cannot be used'
    done
    if ((${#emulator[@]})); then cp "$programs/clusapi.dll" samples-build/; fi
    run "samples-build/registry$suffix"
    expect '^Runs = 1$'
    run "samples-build/console_caller$suffix"
    expect '^ *Online +Cluster IP Address$'
    run "$programs/cluster_info$suffix" C1
    expect '^ *N2 .*Up'
  fi
  resource_dlls "$prefix"
  cluster_files "$prefix"
  ctest_example "$prefix"
}

runs=1
deb() {
  local file depends
  file=$(package .deb)
  dpkg --info "$file"
  depends=$(dpkg-deb --field "$file" Depends)
  for library in libc6 libstdc++6; do [[ $depends == *"$library "* ]] || fail "it does not depend on $library"; done
  [[ $(dpkg-deb --ctrl-tarfile "$file" | tar -xO ./triggers) == *ldconfig* ]] || fail "the loader does not learn of it"
  dpkg --no-act --install "$file" || fail "it cannot be installed here"
  dpkg-deb --extract "$file" "$unpacked"
  samples=$unpacked/usr/$samples
  main_job "$unpacked/usr"
}

tar_archive() {
  tar -xf "$(package .tar.gz)" -C "$unpacked"
  local prefix=("$unpacked"/*)
  samples=${prefix[0]}/$samples
  main_job "${prefix[0]}"
  commands_of_page linux x64 "${prefix[0]}"
  python3 -B "$source/tests/docs/quickstart_test.py" linux "${prefix[0]}"
}

zip_archive() {
  local processor=$1 triplet=$2 folder
  (cd "$unpacked" && cmake -E tar xf "$(package .zip)")
  folder=("$unpacked"/*)
  grep -q "$processor" "${folder[0]}/README.txt" || fail "its README.txt does not tell what $processor is"
  emulator=("$source/scripts/wine") suffix=.exe samples=${folder[0]}/samples
  system=(-DCMAKE_SYSTEM_NAME=Windows -DCMAKE_C_COMPILER="$triplet-gcc-posix" -DCMAKE_EXE_LINKER_FLAGS=-static)
  if [[ $processor == x86 ]] && ! "$source/scripts/wine" --runs-x86; then runs=0; fi
  main_job "${folder[0]}/$processor"
  if ((!runs)); then echo "Built, but not run: this system does not run x86 programs."; exit 77; fi
  commands_of_page wine "$processor" "${folder[0]}"
  commands_of_page windows "$processor" "${folder[0]}"
  if [[ $processor == x64 ]]; then python3 -B "$source/tests/docs/quickstart_test.py" wine "${folder[0]}"; fi
}

case $case in
  deb) deb ;;
  tar) tar_archive ;;
  zip_x64) zip_archive x64 x86_64-w64-mingw32 ;;
  zip_x86) zip_archive x86 i686-w64-mingw32 ;;
esac
