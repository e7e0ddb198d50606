#!/usr/bin/env bash
# One case about clusctl health.
#   health_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"
. "$here/ctl.sh"
export CLUSAPI_INSTANT=1

succeeds() {
  ctl "$@"
  expect_code 0
}

# The exit status, and texts that it prints.
reports() {
  local text
  ctl health --cluster C1
  expect_code "$1"
  for text in "${@:2}"; do expect_out "$text"; done
}

begin() {
  succeeds cluster create C1 --node N1,N2,N3 --ip 10.0.0.10/24
  succeeds role create Web --ip 10.0.0.51 --service w3svc --owner N1
  succeeds role online Web N1 --wait
}

health_is_critical_only_while_a_role_is_down() {
  begin
  reports 0 'CLUSTER OK - C1: 3 of 3 nodes up, 2 of 2 roles online | nodes_up=3;;;0;3 roles_online=2;;;0;2'
  succeeds resource set 'Web Service' RestartAction=0
  succeeds resource fail 'Web Service'
  reports 2 'CLUSTER CRITICAL - C1: Role "Web" is down. Resource "Web Service"' 'roles_online=1;'
  ctl health --json
  expect_code 2
  expect_out '"kind": "role"'
  succeeds role offline Web --wait
  reports 0 '1 of 1 roles'
  succeeds role online Web --wait
  succeeds resource owners 'Web Service' --set N1
  reports 1 'has no other node to fail over to' 'N2 is not a possible owner'
  succeeds node down N1
  reports 2 'Role "Web" is down.' 'WARNING: Node N1 is down.'
}

health_warns_of_lost_redundancy() {
  begin
  succeeds node pause N3
  reports 1 'CLUSTER WARNING - C1: Node N3 is paused.'
  succeeds node resume N3
  succeeds role set Web FailoverThreshold=1
  succeeds resource set 'Web Service' RestartThreshold=0
  reports 0
  succeeds resource fail 'Web Service'
  reports 0 # only a real role warns that it has no failover left
  succeeds role set Web FailoverThreshold=9
  succeeds network create Second 10.0.1.0/24
  succeeds fault add --interface 'N3 - Ethernet'
  reports 1 'Interface "N3 - Ethernet" has failed.'
  succeeds fault clear --all
  succeeds node down N3
  reports 1 'Node N3 is down.' 'The cluster loses quorum if N'
  succeeds node up N3 --wait
  succeeds resource create Share --group 'Cluster Group' --type 'File Share Witness' --placeholders
  succeeds resource online Share --wait
  succeeds quorum witness Share
  reports 0
  succeeds resource set Share RestartAction=0
  succeeds resource fail Share
  reports 1 'The witness is not online.'
}

health_warns_of_an_address_that_has_an_alternative() {
  begin
  succeeds role create 'Two|Ways' --ip 10.0.0.52,10.0.0.53 --name two
  succeeds role online 'Two|Ways' --wait
  for address in 52 53; do succeeds resource set "Two|Ways IP Address 10.0.0.$address" RestartAction=0; done
  succeeds resource fail 'Two|Ways IP Address 10.0.0.52'
  reports 1 'Resource "Two/Ways IP Address 10.0.0.52"'
  succeeds resource fail 'Two|Ways IP Address 10.0.0.53'
  reports 2 'Role "Two/Ways" is down.'
}

health_tells_lost_quorum_from_what_is_unknown() {
  reports 3 'CLUSTER UNKNOWN - '
  ctl health --json
  expect_code 3
  expect_out '"status": "UNKNOWN"'
  begin
  ctl health --no-such-option
  expect_code 3
  expect_out 'CLUSTER UNKNOWN - '
  succeeds health --timeout 600000
  succeeds quorum cut
  reports 2 'CLUSTER CRITICAL - C1: The cluster has lost quorum.'
}

health_triggers_no_fault() {
  begin
  succeeds fault add --function GetClusterGroupState --times 1
  succeeds fault add --function OpenCluster --times 1
  reports 0
  succeeds fault list
  expect_out GetClusterGroupState
  expect_out OpenCluster
}

"$name"
exit "$failures"
