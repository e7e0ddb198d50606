# shellcheck shell=bash disable=SC2053,SC2154  # unquoted globs are intended; test-stages.sh sets the *_ring arrays
# Maps source files to the test stages that depend on them, so that scripts/test can skip unaffected stages.
# Sourced by scripts/test. In the patterns, * also matches slashes.
shopt -s extglob

# Sets `readers` to the test stages that use the file $1, or to `all`. Each list must be complete: a stage that is left
# out still counts as passed after the file changes, and is not run again.
find_readers() {
  case $1 in
    docs/operations/deploy.md | docs/operations/postgresql.md) readers='docs site-docs' ;;
    README.md) readers='docs package-docs wine install' ;;
    docs/reference/upgrading.md) readers='docs front-ends released released-api' ;;
    docs/@(start|guides)/*) readers='docs package-docs wine' ;;
    docs/* | CONTRIBUTING.md | tests/*README.md) readers=docs ;;
    */CMakeLists.txt) readers=all ;;
    # Source files also affect the lint stage, and the docs stage, because the manual links to them.
    *) find_readers_of_code "$1" && readers+=' lint docs' || readers=all ;;
  esac
}

find_readers_of_code() {
  case $1 in
    .github/* | scripts/lint-workflows) readers=workflows ;;
    examples/ci/*) readers='workflows package-docs' ;;
    tests/docs/*.py) readers='package-docs wine' ;;
    *.clang-@(tidy|format) | .flake8 | mypy.ini | scripts/lint | bench/*) readers='quick front-ends analyzer' ;;
    .ci/* | tests/scripts/*.py) readers=front-ends ;;
    powershell/tests/windows/*) readers='wine-pwsh wmi packages compare' ;;
    tools/compare/* | tests/compare/*) readers='compare packages' ;;
    powershell/tests/Abilities.Tests.ps1) readers='quick front-ends powershell wine-pwsh compare' ;;
    tests/fixtures/*.cs) readers='quick front-ends packages' ;;
    powershell/tests/*.Tests.ps1) readers='powershell wine-pwsh compare' ;;
    powershell/* | dotnet/src/* | examples/@(suite|installer)/*) readers='quick front-ends install powershell wine-pwsh packages package-docs long-site explore compare'
      readers+=' released' ;;
    dotnet/* | packaging/* | pyproject.toml) readers='quick front-ends packages package-docs released' ;;
    tests/released/*) readers='quick front-ends powershell released released-api' ;;
    tests/packages/*) readers='packages package-docs' ;;
    tests/consumers/*) readers='install consumers newest-tools' ;;
    tests/sim/*) readers='sim simulators more-asan more-wine' ;;
    tests/node/*.py) readers='quick front-ends site site-docs long-site newer-etcd site-upgrade more-asan mixed' ;;
    *) return 1 ;;
  esac
}

# The slow (third ring) test stages that `scripts/test changed` adds for a change in one of these top-level folders.
# Each folder is listed as a whole, so that a new subfolder or dependency in it needs no change here.
declare -A stages_of_folder=(
  [clusnode]='more-asan site-upgrade site-docs long-site newer-etcd'
  [management]='asan more-asan more-wine newer-wine wine-pwsh compare wmi x86 mixed processes explore site-docs long-site'
  [tools]='more-asan more-wine compare mixed processes explore more-browser site-docs long-site'
)
on_windows='@(src|tools|tests)/*@(windows|mingw)* scripts/@(wine|find-wine.sh)'
# Maps slow (third ring) test stages to patterns of the files for which `scripts/test changed` selects them.
# Every folder of src must appear in a pattern; tests/scripts/stages_test.py checks that.
declare -A subjects=(
  [simulators]='src/@(failover|faults|membership|model|setup)/* clusnode/runner/core/* tests/sim/*'
  [consumers]='src/*CMakeLists.txt src/*.cmake scripts/@(sqlite-source|plain-folder.sh) tests/consumers/*'
  [analyzer]='@(src|management|clusnode|tools|samples|include|fuzz)/*.[ch]?(pp)'
  [processes]='src/@(engine|host|model|notify|setup|store|supervisor|api/trace)/*
    tests/@(lifecycle|model/large|same|supervisor|tools/clusctl)/*'
  [explore]='src/@(api/trace|faults|launch)/* tests/tools/explore/*'
  [site-upgrade]='src/@(model|store)/* tests/site_upgrade/*'
  [released-api]='src/@(api|engine|failover|membership|model|notify|resutils|setup)/* *exports.def'
  [more-browser]='tests/tools/ui/*'
  [asan]='src/* fuzz/* tests/@(api|store|stress)/*'
  [more-asan]='src/@(host|net|property_list|resutils|supervisor)/*
    tests/@(host|keeper|net|node|resutils|runner|supervisor)/*pp'
  [tsan]='src/@(base|engine|net|notify|setup|store|api/edge|api/notify)/* tests/stress/*'
  [system-sqlite]='@(src|tests)/store/sqlite/*'
  [newest-tools]='@(src|tests)/net/* management/http/*'
  [release]='src/@(base|baseline|api/edge)/* tests/lifecycle/*'
  [more-wine]="$on_windows @(src|tests)/@(base|config|error_table|host|net|store/sqlite|supervisor)/*
    samples/* tests/@(preload|samples|tools)/*"
  [mixed]='src/@(net|store/sqlite|store/remote)/* clusnode/service/* scripts/@(wine|machines*) tests/preload/*'
  [newer-wine]="$on_windows scripts/newer-wine src/launch/* tests/preload/*"
  [wine-pwsh]='scripts/*wine src/base/callback*'
  [wmi]='tests/wmi/* scripts/@(*wine|windows-*)'
  [x86]="$on_windows include/* *exports.def src/api/*.cmake tests/@(abi|preload|wmi)/*"
  [msvc-abi]='include/* *exports.def src/api/*.cmake src/base/callback* src/host/program/* samples/*.c tests/abi/*
    scripts/windows-sdk .gitattributes tests/data/abi-tags.tsv'
  [packages]='python/* examples/* src/@(baseline|version)/* scripts/@(package|newer-wine|windows-python|*-dependencies|private-apt.sh|plain-folder.sh)'
  [package-docs]='samples/* examples/* scripts/package tests/host/page_test.sh'
  [site-docs]='scripts/machines*'
  [long-site]='src/@(engine|failover|membership|model|net|setup|store|api/groups)/*
    tests/@(net|node|runner|store/etcd)/* scripts/@(machines*|demo-failover)'
  [newer-etcd]='tests/@(store/etcd|node/site)/* scripts/newer-etcd'
)

# Prints the test stages that a change to the file $1 can break.
stages_affected_by() {
  local readers stage pattern patterns
  find_readers "$1"
  if [[ $readers != all ]]; then echo "$readers"; return; fi
  echo "${first_ring[*]} ${second_ring[*]} ${stages_of_folder[${1%%/*}]-}"
  case $1 in
    cmake/@(install|package|debian)* | cmake/*.in | tests/packages/*) echo packages package-docs long-site ;;
    CMake* | cmake/* | tests/CMakeLists.txt | scripts/@(versions|test-stages.sh)) echo "${third_ring[*]}" ;;
  esac
  for stage in "${!subjects[@]}"; do
    read -r -d '' -a patterns <<<"${subjects[$stage]}"
    for pattern in "${patterns[@]}"; do
      if [[ $1 == $pattern ]]; then echo "$stage"; fi
    done
  done
}

# Prints a hash of the inputs of the test stage $1: its files, and the CLUS* and GTEST_* environment variables.
# scripts/test skips a stage that has passed with the same hash. Fails outside a git checkout.
hash_inputs() {
  local file readers files=() uncommitted
  uncommitted=$(git status --porcelain --no-renames 2>/dev/null) || return
  while IFS= read -r -d '' file; do
    find_readers "$file"
    if [[ -f $file && " $readers " == *\ @(all|"$1")\ * ]]; then files+=("$file"); fi
  done < <(git ls-files --cached --others --exclude-standard -z | LC_ALL=C sort -zu)
  ((${#files[@]})) || return
  {
    sha256sum -- "${files[@]}"
    stat --format=%a -- "${files[@]}"
    env | grep -E '^(CLUS|GTEST_)' | sort
    # These two stages also test git's HEAD. Hash the names of uncommitted files, so that committing reruns the stages.
    if [[ $1 == @(packages|consumers) ]]; then cut -c 4- <<<"$uncommitted" | grep -Fxf <(printf '%s\n' "${files[@]}"); fi
    true
  } | sha256sum | cut -d ' ' -f 1
}
