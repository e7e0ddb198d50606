#!/usr/bin/env bash
# One case about how a wait of clusctl ends, and what it shows of failures and moves.
#   wait_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"
. "$here/ctl.sh"

# Whatever it prints.
succeeds() {
  ctl "$@"
  expect_code 0
}

begin() {
  succeeds cluster create C1 --node N1,N2,N3
  succeeds group create Web
  succeeds resource create App --group Web --type 'Generic Service' --placeholders
}

wait_names_the_resource_that_has_failed() {
  begin
  succeeds resource create Address --group Web --type 'IP Address'
  succeeds resource set Address --private Address=10.0.0.20 SubnetMask=255.255.255.0 OverrideAddressMatch=1
  succeeds resource set Address RestartDelay=1
  fails 'Resource "Address" failed to come online on N' group online Web --wait
  expect_err 'It has no Network.'
  succeeds group show Web
  expect_line '^  Last failure +20[0-9]{2}-[0-9]{2}-[0-9]{2}T[0-9:.]{12}Z  Resource "Address" failed'
  expect_line '^  Last move +20.* moved from N. to N., because '
  succeeds resource show App --json
  expect_out '"lastFailure": null'
  expect_out '"real": false'
  succeeds resource list
  expect_line '^  App .* Generic Service +No$'
  succeeds show
  expect_line '^Real     No$'
  succeeds node down N1 --wait
  succeeds group offline Web --wait
}

wait_for_what_cannot_come_ends() {
  begin
  succeeds resource create 'Web Name' --group Web --type 'Network Name'
  fails '"Web Name" cannot come online' group online Web --wait
  expect_err 'ERROR_DEPENDENCY_NOT_FOUND'
  succeeds group show Web
  expect_line '^  Waiting +.*"IP Address"'
}

wait_outlasts_a_restart_and_a_failover() {
  begin
  succeeds group online Web N1 --wait
  succeeds resource fail App --wait
  succeeds resource fail App --wait
  succeeds group show Web
  expect_line '^  State +Online$'
  expect_line '^  Last move +.* from N1 to N., because resource "App" failed'
}

wait_that_runs_out_says_for_what() {
  configure '{"timeouts": {"online_ms": 170000}}'
  begin
  ctl group online Web --wait --timeout 50
  expect_code 2
  expect_err 'Resource "App" is coming online on N'
}

wait_tells_of_a_move_that_is_given_up() {
  configure '{"timeouts": {"offline_ms": 170000}}'
  begin
  succeeds group online Web N1 --wait
  succeeds node pause N3
  "${emulator[@]}" "$clusctl" group move Web N2 --wait --timeout 170000 2>"$temp/move" &
  local mover=$! status=0
  until ctl group show Web && grep -q 'is leaving N1' "$out" || ! kill -0 "$mover" 2>/dev/null; do sleep 0.05; done
  succeeds node pause N2
  succeeds resource fail App # which ends its stop
  wait "$mover" || status=$?
  ((status == 1)) || fail "the move ends with $status"
  expect_in "$temp/move" -F 'Group "Web" stays on N1.'
}

"$name"
exit "$failures"
