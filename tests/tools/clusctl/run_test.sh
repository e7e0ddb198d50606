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
  ctl run --keep never -- "$own" show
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

run_and_explore_advise_of_an_ignored_file() {
  mkdir "$temp/copy"
  echo '{}' >"$temp/copy/clusapi.json"
  export LD_LIBRARY_PATH=$temp/copy${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
  for command in run explore; do
    ctl "$command" --node N1 -- "$own" --version
    expect_err 'copy/clusapi.json has no effect, because CLUSAPI_STATE_DIR is set'
    expect_err 'name it in CLUSAPI_CONFIG.'
  done
  CLUSAPI_CONFIG=$temp/copy/clusapi.json ctl run -- "$own" cluster list
  expect_code 0
  expect_empty "$err"
}

exec_passes_the_expanded_state_folder_on() {
  ctl cluster create C1 --node N1
  PLACE=$temp CLUSAPI_STATE_DIR=\$PLACE/state ctl exec --as N1 -- printenv CLUSAPI_STATE_DIR
  expect_code 0
  expect_line "^$state\$"
}

failed_command_shows_the_log_and_keeps_the_folder() {
  unset CLUSAPI_WINE_SHARE # all commands need the same drive C:
  ctl run --node A,B -- "$own" node show C
  expect_code 1
  expect_err 'The command failed with exit status 1.'
  expect_err 'cluster C1 was created'
  local kept
  kept=$(sed -n 's/.*CLUSAPI_STATE_DIR *= *"\(.*\)";* clusctl show$/\1/p' "$err")
  ctl run -- "$own" --version # which deletes what others have left over
  CLUSAPI_STATE_DIR=$kept ctl node list
  expect_line '^  B +2 +Up '
  ((${#emulator[@]})) || rm -r "$kept"
}

trace_of_a_run_has_only_the_calls_of_its_command() {
  CLUSAPI_TRACE=stderr ctl run --node A -- "$own" node list
  expect_code 0
  expect_err 'GetClusterNodeState('
  ! grep -F 'CreateCluster(' "$err" || fail 'the calls of run are in the trace'
}

command_that_never_uses_its_clusters_gets_a_warning() {
  ctl run --node A -- "$own" --version
  expect_code 0
  expect_err 'Warning: The command never used the clusters of this run.'
  ctl run -- "$own" --version
  expect_err 'never used'
  ctl run --node A -- "$own" node list # reading is enough
  expect_empty "$err"
  ctl run -- "$own" cluster create C --node A
  expect_empty "$err"
  echo '{,}' >"$temp/wrong.json"
  local command=(env CLUSAPI_CONFIG="$temp/wrong.json" "$own" cluster list)
  if ((${#emulator[@]})); then
    printf '%s\r\n' "@set CLUSAPI_CONFIG=$(program_path "$temp/wrong.json")" "@\"$own\" cluster list" >"$temp/list.cmd"
    command=("$(program_path "$temp/list.cmd")")
  fi
  ctl run -- "${command[@]}" # this library refuses the file, so it was loaded
  expect_err wrong.json
  ! grep -q 'never used' "$err" || fail 'it suspects another library'
}

instant_run_passes_that_on() {
  ctl run --node A --ip 10.0.0.10/24 --instant -- "$own" group offline 'Cluster Group'
  expect_code 0
  expect_empty "$out"
  ctl run --node A --ip 10.0.0.10/24 -- "$own" group offline 'Cluster Group'
  expect_out pending
  expect_empty "$err"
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

keeps() {
  ctl run "${@:2}"
  [[ $(find "$TMPDIR" -mindepth 1 -maxdepth 1 | wc -l) == "$1" ]] || fail "$last: not $1 folders"
  rm -rf "${TMPDIR:?}"/*
}

# Wine cannot create a junction, but reports a link to a folder as a reparse point.
cleanup_spares_what_is_not_its_own() {
  mkdir -p "$temp"/{project/src,tmp/clusctl-run-999996-1/sub,"tmp/clusctl-run-999996 notes"}
  touch "$temp"/{project/src/main.c,file,tmp/clusctl-run-999996-1/sub/left}
  chmod a-w "$temp/tmp/clusctl-run-999996-1/sub/left"
  ln -s "$temp/project" "$temp/tmp/clusctl-run-999996-1/link"
  ln -s "$temp/file" "$temp/tmp/clusctl-run-999996-1/link-to-file"
  ln -s "$temp/project" "$temp/tmp/clusctl-run-999996-2"
  printf '%s\r\n' "@set TMP=$(program_path "$temp/tmp")" "@\"$own\" run -- \"$own\" --version" >"$temp/run.cmd"
  run cmd.exe /c "$(program_path "$temp/run.cmd")"
  expect_code 0
  [[ ! -e $temp/tmp/clusctl-run-999996-1/sub ]] || fail "the folder of an earlier run was not deleted"
  [[ -e $temp/project/src/main.c && -e $temp/file ]] || fail "a file behind a link was deleted"
  [[ -e "$temp/tmp/clusctl-run-999996 notes" ]] || fail "a folder with a similar name was deleted"
}

folder_is_kept_as_asked() {
  begin
  keeps 0 --node A -- true
  keeps 1 --node A --keep always -- true
  keeps 1 --node A -- sh -c 'kill -SEGV $$'
  keeps 1 --node A -- sh -c 'exit 127'
  keeps 0 --node A -- "$temp/nothing"
  keeps 0 -- false # there is nothing to look at
  keeps 0 --node A --keep never -- false
  expect_err 'cluster C1 was created'
  refused "$clusctl" run --keep sometimes -- true
}

only_the_end_of_this_run_is_shown_of_a_log() {
  begin
  echo earlier >"$temp/shared.log"
  configure '{"log": {"file": "shared.log"}}'
  ctl run --node A -- sh -c "(seq 99; printf 'x\\033y') >>'$temp/shared.log'; false"
  expect_err 'The last 40 of 101 lines'
  expect_err '  x y'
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
  ctl run -- env CLUSAPI_STATE_DIR=elsewhere sh -c "sleep 1000 >/dev/null 2>&1 & echo \$!"
  until_ended "$(cat "$out")" 'it still searches the deleted folder for libraries'
  until_clean
}

"$name"
exit "$failures"
