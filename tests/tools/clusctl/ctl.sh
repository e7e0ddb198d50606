# To be sourced after programs.sh: runs $clusctl, and expects.
# shellcheck shell=bash disable=SC2154  # variables come from the script that sources this
ctl() { run "$clusctl" "$@"; }

# Says nothing, and has done it.
does() {
  ctl "$@"
  expect_code 0
  expect_empty "$out"
  expect_empty "$err"
}

# Prints exactly these lines.
prints() {
  local expected=$1
  shift
  ctl "$@"
  expect_code 0
  [[ $(cat "$out") == "$expected" ]] || { fail "$last: not '$expected'"; show "$out"; }
}

fails() {
  local expected=$1
  shift
  ctl "$@"
  expect_code 1
  expect_err "$expected"
}
