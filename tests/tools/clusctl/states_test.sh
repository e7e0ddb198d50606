#!/usr/bin/env bash
# One case about `clusctl wait`, and about clusters in which nothing has to be waited for.
#   states_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"
. "$here/ctl.sh"

begin() {
  does cluster create C1 --node N1,N2,N3
  does group create Web
  does resource create App --group Web --type 'Generic Service' --placeholders
}

times_out() {
  local expected=$1
  shift
  ctl wait "$@" --timeout 0
  expect_code 2
  expect_err "$expected"
}

# Waits in the background, until `ends`.
waits() {
  "${emulator[@]}" "$clusctl" wait "$@" --timeout 170000 </dev/null &
  waiter=$!
}
ends() { wait "$waiter" || fail "the wait ends with $?"; }

wait_says_what_is_not_yet_so() {
  begin
  does group online Web N1 --wait
  does wait group web --on n2,n1
  does wait node N2 up
  does wait group Missing gone
  times_out 'The group "Web" is Online on N1.' group Web --not-on N1
  times_out 'The group "Web" is Online on N1.' group Web 'Partially online'
  times_out 'The resource "App" is Online on N1.' resource App --on N2
  times_out 'The group "New" does not exist.' group New --appear
  times_out 'The cluster has quorum.' quorum lost
  fails 'did you mean "Web"?' wait group Wbe
  fails 'There is no node "N9"' wait group Web --not-on N9
  fails 'RPC_S_SERVER_UNAVAILABLE' wait node N1 --cluster C2
  refused "$clusctl" wait group Web Onlin
  expect_err 'did you mean "Online"?'
  refused "$clusctl" wait group Web --not-on ''
  expect_err 'names no node'
}

wait_ends_when_another_process_has_acted() {
  waits resource App --on N2 --appear
  begin
  ctl group online Web N2
  ends
  waits resource App Gone
  does group delete Web --force
  ends
}

wait_outlasts_a_lost_quorum() {
  begin
  waits quorum Lost
  does quorum cut
  ends
  times_out 'The cluster has no quorum.' quorum
  waits group Web
  does quorum restore
  ctl group online Web
  ends
}

wait_for_rest_names_what_is_on_its_way() {
  begin
  does wait settled
  prints 1 fault add --resource App --hang
  prints pending group online Web
  times_out 'Resource "App" is coming online' settled
  does wait settled 'Cluster Group'
  does wait resource App OnlinePending
}

# `does` allows no word "pending", and `is` looks only once.
is() { does wait "$@" --timeout 0; }

instant_cluster_has_nothing_pending() {
  export CLUSAPI_INSTANT=1
  begin
  does resource set App RestartDelay=170000
  does group set Web FailoverThreshold=100
  does group online Web N1
  does group move Web N2
  does node pause N2 --drain
  does node resume N2
  does group move Web N1
  does resource fail App
  is resource App --on N1
  does resource fail App
  is resource App --not-on N1
  does group move Web N3
  does node down N3
  unset CLUSAPI_INSTANT # whoever looks
  is group Web --not-on N3
  does resource set App RestartThreshold=100
  does resource fail App
  times_out 'Failed' resource App
}

instant_group_tries_all_nodes_in_one_call() {
  export CLUSAPI_INSTANT=1
  does cluster create C1 --node N1,N2,N3,N4,N5,N6,N7
  does group create Web --owner N1,N2,N3,N4,N5,N6,N7
  does resource create App --group Web --type 'Generic Service' --placeholders
  does resource set App RestartDelay=170000
  prints 1 fault add --resource App --node N1,N2,N3,N4,N5,N6
  ctl group online Web N1
  expect_code 0
  expect_err 'is on N7, not on N1'
  is group Web --on N7
  does group offline Web
  does resource set App RestartThreshold=4294967295
  prints 2 fault add --resource App
  fails ERROR_RESOURCE_FAILED group online Web # it ends, although its restarts never do
  does resource set App RestartDelay=0
  fails ERROR_RESOURCE_FAILED group online Web
  does wait resource App Failed
}

"$name"
exit "$failures"
