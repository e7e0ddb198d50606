#!/usr/bin/env bash
# One case about `clusctl explore`. The programs that it explores lie beside clusctl.
#   [REPEATS=N] explore_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"
. "$here/ctl.sh"
export TMPDIR=$temp

beside() { program_path "${clusctl%/*}/$1${emulator[0]:+.exe}"; }
agent=$(beside explored_agent)
clusctl() { "${emulator[@]}" "$clusctl" "$@"; } # for the commands that a report prints

# Writes a cluster file with the groups Web and Db, and with so many more.
write_cluster() {
  local number more=
  for ((number = 0; number < $1; ++number)); do more+=", \"G$number\": {}"; done
  cat >"$temp/cluster.json" <<END
{"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {}}, "groups": {
  "Web": {"offline": true, "resources": {"App": {"type": "Generic Service"}}},
  "Db": {"preferredOwners": ["N1"], "resources": {"Sql": {"type": "Generic Service"}}} $more}}
END
}
write_cluster 0
on_cluster=(--instant --from "$(program_path "$temp/cluster.json")")

# explore TASK BUG [OPTION...]
explore() {
  local options=("${on_cluster[@]}")
  [[ $1 != create ]] || options=(--instant)
  ctl explore "${options[@]}" --check "\"$agent\" $1 check" "${@:3}" -- "$agent" "$1" "$2"
}

# finds TASK BUG FINDING DISTURBANCE [OPTION...]: it is the only finding, and its command repeats it.
finds() {
  explore "$1" "$2" "${@:5}"
  expect_code 1
  expect_line "^$3"
  expect_line "^  after:  $4"
  expect_out 'Findings: 1.'
  local round command
  command=$(sed -n 's/^  repeat: //p' "$out" | head -1)
  for ((round = 0; round < ${REPEATS:-2}; ++round)); do
    (eval "$command" || echo "status $?") >"$temp/repeat.$round" 2>&1 &
    ((round % 4 != 3)) || wait
  done
  wait
  for ((round = 0; round < ${REPEATS:-2}; ++round)); do
    expect_in "$temp/repeat.$round" -E "^$3"
    expect_in "$temp/repeat.$round" -x 'status 1'
  done
}

finds_leak_on_error() {
  finds list leaks-on-error 'leak: a handle from OpenClusterGroup' 'RPC_S_SERVER_UNAVAILABLE .* ClusterGroupControl'
}
finds_second_close() {
  finds list closes-twice 'use-after-close: CloseClusterGroup' 'RPC_S_SERVER_UNAVAILABLE .* ClusterGroupControl'
}
finds_trust_in_a_list() { finds list trusts-list crash 'deleted at call 1 of OpenClusterGroup for "(Web|Db)"'; }
finds_size_that_is_asked_once() { finds list asks-size-once crash 'buffer-grows at call 2 of ClusterGroupControl'; }
finds_pending_taken_for_done() { finds online takes-pending-for-done check '(pending|start-fails) .* OnlineClusterGroup'; }
finds_wait_that_ignores_failure() { finds online waits-for-online-only hang 'start-fails .* OnlineClusterGroup'; }
finds_endless_retry() { finds move retries-for-ever hang 'node-down at call 1 of OpenClusterNode for "N2"'; }
finds_error_taken_for_no_effect() { finds pause takes-error-for-no-effect check 'lost-reply .* PauseClusterNode'; }
finds_retry_that_ends_early() { finds pause gives-up-early check 'quorum-lost .* ResumeClusterNode'; }
finds_trust_in_a_creation() { finds create trusts-creation check 'phase-[A-Za-z]+ at call 1 of CreateCluster'; }

correct_agent_has_no_findings() {
  local task
  for task in list online move pause create; do
    explore "$task" none --timeout 60000
    expect_code 0
    expect_out 'Findings: 0.'
    expect_out 'Clean exits with an error:'
  done
  [[ ! -e $state ]] || fail 'it has used the state folder of its caller'
  [[ -z $(find "$temp" -name 'clusctl-*') ]] || fail 'state folders are left'
}

planned_runs() {
  write_cluster "$1"
  ctl explore "${on_cluster[@]}" --budget 0 -- "$agent" list
  sed -n 's/.*Skipped: \([0-9]*\)\.$/\1/p' "$out"
}

loop_over_many_groups_needs_no_more_runs() {
  local few many
  few=$(planned_runs 10) many=$(planned_runs 1000)
  ((few > 0 && many == few)) || fail "$few runs for 10 groups, $many for 1,000"
  expect_out 'Skipped, because the time budget is exhausted:'
  expect_line '^  OpenClusterGroup: [0-9]+$'
}

results_are_written_as_junit() {
  explore list leaks-on-error --junit "$(program_path "$temp/report.xml")"
  python3 - "$temp/report.xml" <<'END' || fail 'the report is wrong'
import sys, xml.etree.ElementTree as tree
suite = tree.parse(sys.argv[1]).getroot()
(failure,) = suite.iter("failure")
assert int(suite.get("tests")) == len(suite) > 10 and suite.get("failures") == "1"
assert failure.get("message").startswith("leak") and failure.text.startswith("clusctl explore --only ")
END
}

options_decide_what_is_a_finding() {
  local only=(--only ClusterGroupControl:1:RPC_S_SERVER_UNAVAILABLE:Web)
  explore list leaks-on-error "${only[@]}" --ignore leak
  expect_code 0
  explore list none "${only[@]}" --fail-on-error
  expect_code 1
  expect_out 'error: the command exits with 1'
}

error_code_as_exit_status_is_no_crash() {
  local code
  for code in 5001 5003 5023; do # the first two are 137 and 139, like SIGKILL and SIGSEGV
    ctl explore "${on_cluster[@]}" --only none -- sh -c "'$agent' list; exit $((code % 256))"
    expect_code 0
  done
}

crash_in_a_script_is_found() {
  ctl explore "${on_cluster[@]}" --only OpenClusterGroup:1:deleted:Web -- sh -c "'$agent' list trusts-list; exit \$?"
  expect_code 1
  expect_line '^crash'
}

clusctl_in_a_script_is_not_disturbed() {
  ctl explore "${on_cluster[@]}" --only OpenCluster:1:RPC_S_SERVER_UNAVAILABLE -- \
    sh -c "'$clusctl' wait group Db Online; printf %s \$?; '$agent' list; printf %s \$?"
  expect_line '^01'
}

what_cannot_be_explored_is_no_success() {
  explore list none --only OpenClusterGroup:9:deleted:Web
  expect_code 2
  fails 'no call of the cluster API' explore -- "$agent"
  fails 'Cannot write' explore --junit "$(program_path "$temp/no/report.xml")" -- "$agent" list
  ctl explore -- no-such-program
  expect_code 127
  refused "$clusctl" explore --only OpenCluster -- "$agent"
  refused "$clusctl" explore --ignore leaks -- "$agent"
  refused "$clusctl" explore --release 1999 -- "$agent"
}

other_state_folder_is_not_disturbed() {
  ctl cluster create C1 --node N1,N2,N3
  ctl explore --only ClusterOpenEnum:1:quorum-lost -- env CLUSAPI_STATE_DIR="$state" "$agent" list
  expect_code 2
  does wait quorum --timeout 0
}

calls_are_counted_across_processes() {
  ctl explore "${on_cluster[@]}" --only OpenCluster:2:ERROR_ACCESS_DENIED -- \
    sh -c "for run in 1 2 3; do '$agent' list; printf %s \$?; done"
  expect_line '^010'
}

has_no_findings() {
  ctl explore "$@"
  expect_code 0
}

samples_and_programs_have_no_findings() {
  has_no_findings --instant -- "$(beside console_caller)"
  has_no_findings --instant -- "$(beside linked_caller)"
  has_no_findings --instant -- "$(beside create_cluster)" --name C1 --node N1 --node N2
  has_no_findings "${on_cluster[@]}" -- "$(beside sample_registry)"
  has_no_findings "${on_cluster[@]}" -- "$(beside registry_example)"
  has_no_findings "${on_cluster[@]}" -- "$(beside cluster_info)"
  has_no_findings "${on_cluster[@]}" -- "$(beside spread_groups)" --timeout 50
  has_no_findings "${on_cluster[@]}" -- "$(beside watch_cluster)" --timeout 50
  ctl explore "${on_cluster[@]}" --only CreateClusterNotifyPortV2:1:RPC_S_SERVER_UNAVAILABLE -- "$(beside sample_events)"
  expect_code 0
}

"$name"
exit "$failures"
