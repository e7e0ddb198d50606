#!/usr/bin/env bash
# One case about clusctl.
#   clusctl_test.sh CASE CLUSCTL CREATE_CLUSTER MAKE_GROUP [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2 create_cluster=$3 make_group=$4
emulator=("${@:5}")
. "$here/../../programs.sh"

ctl() { run "$clusctl" "$@"; }

done_by() {
  run "$@"
  expect_code 0
  expect_empty "$err"
}

# A cluster C1 whose group Web runs on N1 and prefers it.
begin() {
  done_by "$create_cluster" --name C1 --node N1 --node N2 --node N3
  done_by "$make_group" Web N1 "$@"
}

# What the table of a cluster says of an object behind its name.
shows() { grep -q -E "^  $1  +$2( |\$)" "$out"; }
expect_shown() { shows "$1" "$2" || { fail "$last: not '$1 $2'"; show "$out"; }; }

# A line of the table, some time.
until_shown() {
  local i
  for ((i = 0; i < 100; ++i)); do
    ctl show
    if ((code == 0)) && shows "$1" "$2"; then return; fi
    sleep 0.1
  done
  fail "$last: never '$1 $2'"
  show "$out"
}

# ---- faults ---------------------------------------------------------------------------------------------------------

# Numbers of the first and the last line that tells of an object and a change.
first_of() { grep -n -E "  $1 +$2 +$3(: .*)?\$" "$out" | head -n 1 | cut -d: -f1; }
last_of() { grep -n -E "  $1 +$2 +$3(: .*)?\$" "$out" | tail -n 1 | cut -d: -f1; }
expect_order() {
  local before=$1 after=$2
  if [[ -z $before || -z $after ]] || ((before >= after)); then
    fail "$last: line '$before' is not before line '$after'"
    show "$out"
  fi
}

lost_node_is_told_in_order_and_its_group_comes_back() {
  begin
  begin_to_watch "$clusctl" watch --timeout 6000
  done_by "$clusctl" node down N1
  end_of_watch
  expect_code 2
  [[ $(head -n 1 "$out") =~ \ \ Node\ +State\ +N1:\ Down$ ]] || fail "not the node first: $(head -n 1 "$out")"
  expect_order "$(first_of Node State N1)" "$(first_of Group OwnerNode Web)"
  expect_order "$(first_of Group OwnerNode Web)" "$(last_of Resource State 'Web Disk')"
  expect_order "$(last_of Resource State 'Web Disk')" "$(last_of Resource State 'Web App')"
  expect_order "$(last_of Resource State 'Web App')" "$(last_of Group State Web)"
  expect_line '  Group +OwnerNode +Web: N[23]$'
  expect_line '  Node +GroupLost +N1: Web$'
  expect_line '  Group +State +Web: Online$'
  if tail -n +2 "$out" | grep -q -E '  Node +State +'; then fail "another node has changed"; fi
  ctl show
  expect_shown N1 '1   Down'
  expect_shown Web 'Online +N[23]'
  expect_shown 'Web App' Online
  expect_shown 'Web Disk' Online
  done_by "$clusctl" node up N1
  until_shown Web 'Online +N1'
  expect_shown 'Web App' Online
  expect_shown N1 '1   Up'
}

group_stays_away_outside_its_hours() {
  local hour
  hour=$(date +%-H)
  begin $(((hour + 2) % 24)) $(((hour + 3) % 24))
  done_by "$clusctl" node down N1
  until_shown Web 'Online +N[23]'
  done_by "$clusctl" node up N1
  sleep 0.5
  ctl show
  expect_shown N1 '1   Up'
  expect_shown Web 'Online +N[23]'
}

resource_that_fails_comes_back() {
  begin
  begin_to_watch "$clusctl" watch --timeout 6000
  ctl resource fail 'Web Disk'
  expect_code 0
  end_of_watch
  expect_order "$(first_of Resource State 'Web Disk')" "$(last_of Resource State 'Web App')"
  ctl show
  expect_shown 'Web Disk' Online
  expect_shown 'Web App' Online
}

json_tells_the_same() {
  begin
  begin_to_watch "$clusctl" --cluster C1 watch --json --count 1
  done_by "$clusctl" --cluster c1 node down n3
  end_of_watch
  expect_code 0
  expect_line '^\{"time":"[-0-9T:.]+Z","object":"Node","change":"State","name":"N3","id":"3","parent":"","state":"Down"\}$'
}

# ---- operations -----------------------------------------------------------------------------------------------------

groups_go_where_they_are_told() {
  begin
  ctl group move Web N3
  expect_code 0
  expect_out pending # its resources take their time
  until_shown Web 'Online +N3'
  ctl group offline web
  expect_code 0
  until_shown Web 'Offline +N3'
  ctl group online Web N2
  expect_code 0
  until_shown Web 'Online +N2'
  ctl resource offline 'Web Disk'
  expect_code 0
  until_shown 'Web Disk' Offline
  expect_shown 'Web App' Offline
  ctl resource online 'Web App'
  expect_code 0
  until_shown 'Web App' Online
  ctl resource restart 'Web Disk'
  expect_code 0
  until_shown 'Web App' Online
}

drained_node_is_left_and_found_again() {
  begin
  ctl node pause N1 --drain
  expect_code 0
  until_shown Web 'Online +N[23]'
  expect_shown N1 '1   Paused'
  done_by "$clusctl" node resume N1 --failback
  until_shown Web 'Online +N1'
  done_by "$clusctl" node pause N1
  expect_empty "$out"
  ctl show
  expect_shown Web 'Online +N1'
}

# ---- the registry ---------------------------------------------------------------------------------------------------

dump_shows_keys_and_values() {
  begin
  ctl dump 'Nodes\2'
  expect_code 0
  [[ $(head -n 1 "$out") == 'Nodes\2' ]] || fail "$last: begins with $(head -n 1 "$out")"
  expect_line '^  NodeName +REG_SZ +N2$'
  expect_line '^  NodeWeight +REG_DWORD +1$'
  ctl dump resources
  expect_line '^resources\\[0-9a-f-]{36}$'
  expect_line '^  Name +REG_SZ +Web App$'
  ctl dump
  expect_code 0
  [[ $(head -n 1 "$out") == '\' ]] || fail "$last: begins with $(head -n 1 "$out")"
  expect_line '^Groups\\[0-9a-f-]{36}$'
  expect_line '^  Contains +REG_MULTI_SZ +"[0-9a-f-]{36}", "[0-9a-f-]{36}"$'
  cp "$out" "$temp/whole"
  ctl dump '\'
  cmp -s "$out" "$temp/whole" || fail "the root under its name is not the same"
  ctl dump None
  expect_code 1
  expect_empty "$out"
  expect_err 'ERROR_FILE_NOT_FOUND (2): '
}

# ---- what does not work ---------------------------------------------------------------------------------------------

unknown_names_are_told() {
  begin
  local call
  for call in 'node down' 'node up' 'node pause' 'node resume' 'group move Web' 'group online Web'; do
    # shellcheck disable=SC2086  # several words
    ctl $call N9
    expect_code 1
    expect_empty "$out"
    expect_err 'clusctl: ERROR_CLUSTER_NODE_NOT_FOUND (5042): '
  done
  ctl group offline Nobody
  expect_code 1
  expect_err 'ERROR_GROUP_NOT_FOUND (5013): '
  ctl resource fail Nothing
  expect_code 1
  expect_err 'ERROR_RESOURCE_NOT_FOUND (5007): '
  ctl node up N1
  expect_code 1
  expect_err 'ERROR_CLUSTER_NODE_ALREADY_UP (5061): '
  done_by "$clusctl" node down N3
  ctl node down N3
  expect_code 1
  expect_err 'ERROR_CLUSTER_NODE_ALREADY_DOWN (5062): '
  ctl group move Web N3
  expect_code 1
  expect_err 'ERROR_HOST_NODE_NOT_AVAILABLE (5005): '
}

quorum_is_cut_and_restored() {
  begin
  done_by "$clusctl" quorum cut
  ctl --cluster C1 show
  expect_code 1
  expect_err 'RPC_S_SERVER_UNAVAILABLE (1722): '
  ctl quorum cut
  expect_code 1
  expect_err 'ERROR_CLUSTER_NODE_ALREADY_DOWN (5062): '
  done_by "$clusctl" quorum restore
  until_shown Web 'Online +N1'
  ctl quorum restore
  expect_code 1
  expect_err 'ERROR_CLUSTER_NODE_ALREADY_UP (5061): '
}

votes_and_the_witness_are_shown() {
  begin
  ctl show
  expect_line '^Quorum   Node majority$'
  expect_line '^  Name  Id  State  Vote$'
  expect_shown N3 '3   Up     1'
  done_by "$make_group" --witness Share
  ctl show
  expect_line '^Quorum   Node majority and witness Share, vote 0$'
  expect_shown Share 'Online +Cluster Group'
  done_by "$clusctl" node down N3
  ctl show
  expect_line '^Quorum   Node majority and witness Share, vote 1$'
  expect_shown N2 '2   Up     1'
  expect_shown N3 '3   Down   0'
}

without_a_cluster_nothing_is_done() {
  local call
  for call in show 'node down N1' 'group move Web' dump watch; do
    # shellcheck disable=SC2086  # several words
    ctl $call
    expect_code 1
    expect_empty "$out"
    expect_err 'EPT_S_NOT_REGISTERED (1753): '
    expect_err 'clusctl --cluster NAME'
    # shellcheck disable=SC2086
    ctl --cluster NONE $call
    expect_code 1
    expect_err 'RPC_S_SERVER_UNAVAILABLE (1722): '
  done
}

wrong_usage_is_refused_and_does_nothing() {
  refused "$clusctl"
  refused "$clusctl" shows
  refused "$clusctl" show C1
  refused "$clusctl" node
  refused "$clusctl" node down
  refused "$clusctl" node lose N1
  refused "$clusctl" node down N1 N2
  refused "$clusctl" node down N1 --drain
  refused "$clusctl" node pause N1 --failback
  refused "$clusctl" group offline Web N1
  refused "$clusctl" group move
  refused "$clusctl" resource online A B
  refused "$clusctl" dump --json
  refused "$clusctl" dump A B
  refused "$clusctl" watch C1
  refused "$clusctl" watch --count 0
  refused "$clusctl" watch --timeout
  refused "$clusctl" show --cluster
  refused "$clusctl" show --all
  if [[ -e $state ]]; then fail "there is a state folder"; fi
  ctl --help
  expect_code 0
  expect_out 'clusctl [--cluster NAME] COMMAND'
  expect_empty "$err"
}

words_behind_two_dashes_are_names() {
  done_by "$create_cluster" --name C1 --node N1
  ctl group offline -- --drain
  expect_code 1
  expect_err 'ERROR_GROUP_NOT_FOUND (5013): '
}

# ---- Linux ----------------------------------------------------------------------------------------------------------

killed_at_work_leaves_a_cluster_that_works() {
  begin
  ctl cluster set QuarantineThreshold=0
  local i verb pid
  for ((i = 0; i < 40; ++i)); do
    if ((i % 2)); then verb=up; else verb=down; fi
    "$clusctl" node "$verb" N1 >/dev/null 2>&1 &
    pid=$!
    sleep "0.0$(printf '%02d' $((i % 20)))"
    kill -KILL "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
  done
  ctl node up N1
  if ((code != 0)); then expect_err 'ERROR_CLUSTER_NODE_ALREADY_UP (5061): '; fi
  until_shown Web 'Online +N1'
  expect_shown N1 '1   Up'
  expect_shown 'Web App' Online
}

output_that_cannot_be_written_is_an_error() {
  [[ -w /dev/full ]] || exit "$skipped"
  begin
  for call in show dump --help; do
    code=0
    "$clusctl" $call >/dev/full 2>"$err" || code=$?
    last="clusctl $call"
    : >"$out"
    expect_code 1
    expect_err 'the output could not be written'
  done
}

"$name"
exit "$failures"
