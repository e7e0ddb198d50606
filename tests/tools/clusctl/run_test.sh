#!/usr/bin/env bash
# One case about `clusctl run`, which gives a command clusters of its own.
#   run_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"

ctl() { run "$clusctl" "$@"; }
own=$(program_path "$clusctl") # for a command that it runs

command_sees_a_cluster_of_its_own() {
  ctl cluster create C1 --node N1
  ctl run --node A,B --node C -- "$own" node list
  expect_code 0
  expect_line '^  A +1 +Up '
  expect_line '^  C +3 +Up '
  ctl run --cluster D --node A -- "$own" show
  expect_line '^Cluster  D$'
  ctl run -- "$own" cluster list
  expect_code 0
  expect_empty "$out"
  ctl cluster list
  expect_line '^  C1 '
}

exit_status_is_that_of_the_command() {
  ctl run -- "$own" show
  expect_code 1
  ctl run -- "$own" shwo
  expect_code 64
  ctl run "$own" --version
  expect_code 0
  ctl run -- "$temp/nothing"
  expect_code 127
  refused "$clusctl" run
  refused "$clusctl" run --node N1
  refused "$clusctl" run --nodes N1 -- "$own" show
}

# ---- Linux ----------------------------------------------------------------------------------------------------------

# Nothing is left in the folder for temporary files, some time.
until_clean() {
  local i
  for ((i = 0; i < 600; ++i)); do
    [[ -z $(ls -A "$TMPDIR") ]] && return
    sleep 0.1
  done
  fail "left behind: $(ls "$TMPDIR")"
}

# Also one that nobody has asked for its end has ended.
still_runs() { grep -q -s '^State:[[:space:]]*[A-WY]' "/proc/$1/status"; }

# A process that was killed may take a while to end.
until_ended() {
  local i
  for ((i = 0; i < 600; ++i)); do
    still_runs "$1" || return 0
    sleep 0.1
  done
  fail "$2"
}

begin() {
  export TMPDIR=$temp/temporary
  mkdir "$TMPDIR"
}

# Runs it in the background with the default signals, until the command has written the file.
begin_to_run() {
  setsid "$clusctl" run --node N1 -- sh -c "$1" >"$out" 2>"$err" &
  runner=$!
  until [[ -e $temp/ready ]]; do sleep 0.05; done
}

signal_ends_the_command_and_is_told() {
  begin
  ctl run -- sh -c 'kill -9 $$'
  expect_code 137
  begin_to_run "trap 'echo told; exit 3' TERM; touch '$temp/ready'; while :; do sleep 0.05; done"
  kill -TERM "$runner"
  code=0 last='run, terminated'
  wait "$runner" || code=$?
  expect_code 3
  expect_out told
  [[ -z $(ls -A "$TMPDIR") ]] || fail "left behind: $(ls "$TMPDIR")"
}

killed_run_leaves_nothing_behind() {
  begin
  begin_to_run "'$clusctl' watch & echo \$! >'$temp/watcher'; touch '$temp/ready'; wait"
  kill -KILL "$runner"
  wait "$runner" || true
  until_clean
  until_ended "$(cat "$temp/watcher")" 'a program that it has started still runs'
}

what_still_runs_is_ended() {
  begin
  ctl run -- sh -c "sleep 1000 >/dev/null 2>&1 & echo \$!"
  expect_code 0
  until_ended "$(cat "$out")" 'it still runs'
  until_clean
}

"$name"
exit "$failures"
