#!/usr/bin/env bash
# One case about names of a scenario that match nothing.
#   scenario_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"

ctl() { run "$clusctl" "$@"; }
own=$(program_path "$clusctl") # for a command that it runs

expect_warnings() {
  (($(grep -c 'has matched no' "$err") == $1)) && return
  fail "$last: expected $1 warnings:"
  show "$err"
}

wrong_names_of_a_scenario_are_told() {
  configure '{"scenario": {
    "nodes": {"Betta": {"delay_ms": 1}, "alpha.example.org": {"delay_ms": 1}, "*": {"delay_ms": 1}},
    "resources": {"Cluster Nmae": {"status": 31, "nodes": ["Beta", "Alpah"]}, "*": {"online_ms": 0}}}}'
  ctl cluster create C1 --node Alpha,Beta --ip 10.0.0.9/24
  expect_code 0
  expect_err 'config.json:2: scenario.nodes.Betta: "Betta" has matched no node so far; did you mean "Beta"?'
  expect_err '"Cluster Nmae" has matched no resource so far; did you mean "Cluster Name"?'
  expect_err '.nodes[1]: "Alpah" has matched no node so far'
  expect_warnings 3
  expect_in "$state/cluster.log" -E 'WARNING .*"Betta" has matched no node'
  ctl run --node Alpha,Beta --ip 10.0.0.9/24 -- "$own" show
  expect_code 0
  expect_warnings 3
}

node_that_a_scenario_refuses_has_matched() {
  ctl cluster create C1 --node N1
  configure '{"scenario": {"nodes": {"N2": {"status": 5}}}}'
  ctl node add N2
  expect_code 1
  expect_warnings 0
  ctl run --node N1 --keep never -- "$own" node add N2
  expect_code 1
  expect_warnings 0
}

# ---- Linux ----------------------------------------------------------------------------------------------------------

resource_that_comes_and_goes_in_a_run_has_matched() {
  configure '{"scenario": {"resources": {"App": {"status": 31}, "Ap": {"status": 31}}}}'
  ctl run --node N1 -- sh -ec "'$clusctl' group create G
    '$clusctl' resource create App --group G --type 'Generic Application' --placeholders
    '$clusctl' resource delete App"
  expect_code 0
  expect_err '"Ap" has matched no resource so far; did you mean "App"?'
  expect_warnings 1
}

"$name"
exit "$failures"
