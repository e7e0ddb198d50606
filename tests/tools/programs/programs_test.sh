#!/usr/bin/env bash
# One case about the installed programs.
#   programs_test.sh CASE CREATE_CLUSTER CLUSTER_INFO WATCH_CLUSTER REGISTRY_EXAMPLE SPREAD_GROUPS GUEST MAKE_GROUP [EMULATOR...]
# GUEST is lifecycle_guest, the process that changes what there is; MAKE_GROUP makes a group on a node.
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 create_cluster=$2 cluster_info=$3 watch_cluster=$4 registry_example=$5 spread_groups=$6 guest=$7 make_group=$8
emulator=("${@:9}")
. "$here/../../programs.sh"

create() { run "$create_cluster" "$@"; }
info() { run "$cluster_info" "$@"; }

# ---- create_cluster -------------------------------------------------------------------------------------------------

demo_cluster_forms() {
  create
  expect_code 0
  expect_empty "$err"
  expect_line '^ *[0-9]+%  FormingCluster +DEMO$'
  for node in NODE1 NODE2 NODE3; do expect_line "^ *[0-9]+%  StartingClusSvc +$node\$"; done
  expect_line '^100%  [A-Za-z]+ +Cluster Group$'
  expect_line '^Cluster DEMO is formed of 3 nodes \([0-9]+ ms\)\.$'
  if grep -q '\[' "$out"; then fail "a bar in a log"; fi
  sed -n 's/^ *\([0-9]*\)%.*/\1/p' "$out" >"$temp/percents"
  sort -n -c "$temp/percents" || fail "percents fall"
}

second_cluster_of_a_name_fails_with_a_hint() {
  create
  create
  expect_code 1
  expect_err 'Cluster DEMO is not formed: ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME (5900): A cluster named DEMO '
  expect_err 'Hint: '
  expect_err '--name'
}

node_of_another_cluster_is_refused() {
  create --name C1 --node N1
  expect_code 0
  expect_out 'Cluster C1 is formed of 1 node ('
  create --name C2 --node N1
  expect_code 1
  expect_err 'ERROR_CLUSTER_NODE_ALREADY_MEMBER (5065): Node N1 belongs to cluster C1 already.'
  info C2
  expect_code 1
}

refused_request_says_what_is_wrong() {
  create --name C1 --node N1 --node n1
  expect_code 1
  expect_err 'ERROR_INVALID_NAME (123): '
  expect_err 'ppszNodeNames[1] is "n1": the node is named twice'
  create --name C1 --node C1
  expect_code 1
  expect_err 'the node has the name of the cluster'
  create --name C1 --node N1 --ip 127.0.0.1/8
  expect_code 1
  expect_err 'ERROR_INVALID_PARAMETER (87): '
  expect_err "a loopback address cannot be a cluster address"
}

configuration_with_a_typo_is_named() {
  configure '{"strikt": true}'
  create
  expect_code 1
  expect_err 'ERROR_BAD_CONFIGURATION (1610): '
  expect_err 'config.json:1: strikt: is not a known key; did you mean strict?'
  create --json
  expect_code 1
  expect_line '"errorText":".*config\.json:1: strikt: '
  info
  expect_code 1
  expect_err 'config.json:1: strikt: is not a known key; did you mean strict?'
}

log_is_shown_on_standard_error() {
  : >"$state"
  CLUSAPI_LOG=stderr info
  expect_code 1
  [[ $(grep -c "is a file" "$err") == 2 ]] || fail "not in the log and in the message: $(cat "$err")"
  rm "$state"
  CLUSAPI_LOG=stderr create --name C1 --node N1
  expect_code 0
  expect_err 'INFO cluster C1 was created'
}

resource_that_fails_is_a_warning() {
  configure '{"scenario":{"resources":{"Cluster IP Address":{"status":5057}}}}'
  create --name C1 --node N1 --ip 10.0.0.10/24
  expect_code 2
  expect_empty "$err"
  expect_out 'warning: ERROR_CLUSTER_IPADDR_IN_USE (5057): '
  expect_line '^Cluster C1 is formed, with [1-9][0-9]* warnings? \([0-9]+ ms\)\.$'
}

distributed_name_needs_no_address() {
  create --name C1 --node N1 --distributed
  expect_code 0
  info C1
  expect_line '^  Cluster Name +Online '
}

status_of_a_node_is_not_explained_as_that_of_the_call() {
  configure '{"timeouts":{"retries":0},"scenario":{"nodes":{"N2":{"phase":105,"status":5},"N3":{"phase":105,"status":1722}}}}'
  create --name C1 --node N1 --node N2 --node N3 --node N4 --node N5
  expect_code 2
  expect_line '^ *[0-9]+%  StartingClusSvc +N2  warning: ERROR_ACCESS_DENIED \(5\): Access is denied\.$'
  expect_line '^ *[0-9]+%  StartingClusSvc +N3  warning: RPC_S_SERVER_UNAVAILABLE \(1722\): The server cannot be reached\.$'
}

node_out_of_reach_is_a_member_that_is_down() {
  configure '{"timeouts":{"retries":0},"scenario":{"nodes":{"N3":{"unreachable":true}}}}'
  create --name C1 --node N1 --node N2 --node N3
  expect_code 2
  expect_line '^ *[0-9]+%  ValidateNodeState +N3  warning: ERROR_CLUSTER_NODE_UNREACHABLE \(5051\): '
  info C1
  expect_code 0
  expect_line '^  N1 +[0-9]+ +Up +1$'
  expect_line '^  N3 +[0-9]+ +(Down|Joining) +0$'
}

# The lines of a run are what the documentation of --json says, and agree with its exit status.
check_json() {
  if command -v python3 >/dev/null; then
    python3 "$here/check_json.py" "$code" "$out" || fail "$last: wrong JSON, exit status $code"
  else
    [[ $(grep -v -c -x '{.*}' "$out" || true) == 0 ]] || fail "$last: a line that is no object"
    expect_line "^\{\"result\":\"[a-z ]+\",\"exit\":$code,"
  fi
}

json_is_one_object_a_line() {
  create --json --name C1 --node N1 --node N2 --ip 10.0.0.10/24 --ip fd00::10/64
  expect_code 0
  check_json
  expect_line '^\{"phase":200,"phaseName":"FormingCluster","type":"Start","severity":"Informational","percent":[0-9]+,'
  expect_line '"type":"End","severity":"Informational","percent":[0-9]+,"object":"C1","status":0\}$'
  expect_line '^\{"result":"formed","exit":0,"error":0,"errorName":"ERROR_SUCCESS",.*"milliseconds":[0-9]+\}$'

  create --json --name C1 --node N3
  expect_code 1
  check_json
  expect_empty "$err"
  expect_line '^\{"result":"failed","exit":1,"error":5900,"errorName":"ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME",'

  configure '{"scenario":{"resources":{"Cluster IP Address":{"status":5057}}}}'
  create --json --name C2 --node N4 --ip 10.0.0.11/24
  expect_code 2
  check_json
  expect_line '"severity":"Warning".*"status":5057\}$'
  expect_line '^\{"result":"formed with warnings","exit":2,"error":0,'
}

lists_may_have_commas() {
  create --name C1 --node 'N1, N2' --node N3 --ip 10.0.0.10/24,10.1.0.10/24
  expect_code 0
  expect_line '^Cluster C1 is formed of 3 nodes'
  refused "$create_cluster" --name C2 --node ,
  refused "$create_cluster" --name C2 --node M1 --ip 10.2.0.10/24,10.3.0.10
  for wrong in -5 4294967296; do refused "$spread_groups" --timeout "$wrong"; done
}

line_end_of_windows_is_no_part_of_a_name() {
  create --node N1 --name $'C1\r'
  expect_line '^Cluster C1 is formed'
  expect_err 'treated as a line ending'
}

json_escapes_text() {
  create --json --name 'B"ü\𝄞' --node N1
  expect_code 1
  check_json
  expect_out '"errorName":"ERROR_INVALID_NAME"'
  expect_out '"cluster":"B\"ü\\𝄞"'
}

help_is_no_error() {
  create --help
  expect_code 0
  expect_out '--ip ADDRESS/PREFIX'
  expect_empty "$err"
  info --help
  expect_code 0
  expect_out 'cluster_info [NAME]'
  expect_empty "$err"
  watch --help
  expect_code 0
  expect_out 'watch_cluster [--json]'
  expect_empty "$err"
}

slash_question_mark_shows_help() {
  local program
  for program in "$create_cluster" "$cluster_info" "$watch_cluster" "$registry_example" "$spread_groups"; do
    run "$program" '/?'
    expect_code 0
    expect_out 'Exit status'
  done
  refused "$create_cluster" --ip '/?'
  refused "$watch_cluster" --count '/?'
}

wrong_usage_is_refused_and_does_nothing() {
  refused "$create_cluster" --name
  refused "$create_cluster" --name C1
  refused "$create_cluster" --node N1
  refused "$create_cluster" --name C1 --name C2 --node N1
  refused "$create_cluster" --name C1 --node N1 --ip 10.0.0.10
  refused "$create_cluster" --name C1 --node N1 --ip 10.0.0.10/
  refused "$create_cluster" --name C1 --node N1 --ip 10.0.0.10/24x
  refused "$create_cluster" --name C1 --node N1 --ip 10.0.0.10/129
  refused "$create_cluster" --json C1
  refused "$cluster_info" C1 C2
  refused "$cluster_info" --json
  refused "$watch_cluster" C1 C2
  refused "$watch_cluster" --count
  refused "$watch_cluster" --count 0
  refused "$watch_cluster" --count 1x
  refused "$watch_cluster" --timeout -1
  refused "$watch_cluster" --all
  if [[ -e $state ]]; then fail "there is a state folder"; fi
}

# ---- cluster_info ---------------------------------------------------------------------------------------------------

info_aligns_nodes_and_objects() {
  create --name C1 --node LONGNODENAME1 --node N2 --ip 10.0.0.10/24
  expect_code 0
  local by guid='[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}'
  for by in "" C1 c1 n2; do
    info ${by:+"$by"}
    expect_code 0
    expect_empty "$err"
    expect_line '^Cluster  C1$'
  done
  expect_line '^Version  [0-9]+\.[0-9]+\.[0-9]+.*, functional level [0-9]+\.[0-9]+$'
  expect_out 'Nodes (2)'
  expect_line '^Quorum   Node majority$'
  expect_line '^  Name           Id  State  Vote$'
  expect_line '^  LONGNODENAME1  1   Up     1$'
  expect_line '^  N2             2   Up     0$' # one of an even number yields its vote
  expect_line '^Groups \([1-9][0-9]*\)$'
  expect_line "^  Cluster Group      Online   LONGNODENAME1  $guid\$"
  expect_out 'Resources (2)'
  expect_line "^  Cluster IP Address  Online  Cluster Group  $guid\$"
  expect_line "^  Cluster Name        Online  Cluster Group  $guid\$"
  expect_line '^Resource types \([1-9][0-9]*\)$'
  expect_out 'Networks (1)'
  expect_out 'Network interfaces (2)'
}

info_without_a_cluster_fails() {
  info
  expect_code 1
  expect_empty "$out"
  expect_err 'EPT_S_NOT_REGISTERED (1753): '
  info NONE
  expect_code 1
  expect_empty "$out"
  expect_err 'NONE: RPC_S_SERVER_UNAVAILABLE (1722): '
}

# ---- watch_cluster --------------------------------------------------------------------------------------------------

watch() { run "$watch_cluster" "$@"; }

# The sample while another process pauses N2 of C1 and resumes it.
watch_a_pause() {
  create --name C1 --node N1 --node N2
  begin_to_watch "$watch_cluster" "$@"
  printf 'watch C1 N2\npause\nresume\n' | "${emulator[@]}" "$guest" "$CLUSAPI_STATE_DIR" >"$temp/guest"
  end_of_watch
}

watch_shows_what_happens() {
  watch_a_pause --count 2 C1
  expect_code 0
  expect_err 'Ctrl+C'
  [[ $(wc -l <"$out") == 2 ]] || fail "not two lines"
  expect_line '^[0-9]{4}(-[0-9]{2}){2}T[0-9]{2}(:[0-9]{2}){2}\.[0-9]{3}Z  Node          State              N2: Paused$'
}

watch_json_is_one_object_a_line() {
  watch_a_pause --json --count 1 N1
  expect_code 0
  [[ $(wc -l <"$out") == 1 ]] || fail "not one line"
  expect_line '^\{"time":"[-0-9T:.]+Z","object":"Node","change":"State","name":"N2","id":"2","parent":"","state":"Paused"\}$'
}

watch_ends_when_nothing_comes() {
  create --name C1 --node N1
  watch --timeout 50
  expect_code 2
  expect_empty "$out"
  watch --timeout 0 --count 1 C1
  expect_code 2
}

watch_without_a_cluster_fails() {
  watch
  expect_code 1
  expect_empty "$out"
  expect_err 'EPT_S_NOT_REGISTERED (1753): '
  watch NONE
  expect_code 1
  expect_err 'RPC_S_SERVER_UNAVAILABLE (1722): '
}

watch_ends_by_an_interrupt() {
  create --name C1 --node N1
  begin_to_watch "$watch_cluster" C1
  kill -INT "$watcher" || true
  end_of_watch
  expect_code 0
}

# ---- registry_example -----------------------------------------------------------------------------------------------

example() { run "$registry_example" "$@"; }

expect_settings() {
  expect_empty "$err"
  expect_out 'Written in one batch.'
  expect_line '^  Example Application +Title +Stock of the warehouse$'
  expect_line '^  Example Application +Port +4711$'
  expect_line '^  Example Application\\Servers +Second +10\.0\.0\.22$'
  expect_line '^  Example Application\\Servers +Third +ERROR_FILE_NOT_FOUND \(2\): '
  expect_out 'Example Application (3)'
  expect_line '^  Generation +1$'
}

registry_example_leaves_nothing_behind() {
  create --name C1 --node N1
  for cluster in C1 N1 ''; do
    # shellcheck disable=SC2086  # none is no argument
    example $cluster
    expect_code 0
    expect_settings
    expect_out 'Deleted.'
  done
}

registry_example_writes_only_once() {
  create --name C1 --node N1
  example --keep C1
  expect_code 0
  expect_settings
  if grep -q 'Deleted' "$out"; then fail "deleted what was to be kept"; fi
  example C1
  expect_code 2
  expect_empty "$out"
  expect_err 'ClusterRegCloseBatch: command 0: ERROR_CLUSTER_DATABASE_UPDATE_CONDITION_FAILED (5986): '
  expect_err "The key 'Example Application' already exists; nothing was written."
}

# ---- spread_groups --------------------------------------------------------------------------------------------------

groups_are_spread_and_say_why() {
  configure '{"timeouts":{"online_ms":0,"offline_ms":0}}'
  create --name C1 --node N1 --node N2
  expect_code 0
  run "$spread_groups" --timeout 0
  expect_code 0
  expect_empty "$out"
  local name
  for name in A B C D; do
    run "$make_group" "$name" N1
    expect_code 0
  done
  run "$spread_groups" --timeout 1500 C1
  expect_code 0
  expect_empty "$err"
  [[ $(grep -c '^[A-D]: N1 -> N2$' "$out") -ge 1 ]] || fail "nothing has moved: $(cat "$out")"
  run "$spread_groups" --timeout 0 C1
  expect_code 0
  expect_empty "$out"
}

spread_groups_without_a_cluster_fails() {
  run "$spread_groups" --timeout 0
  expect_code 1
  expect_err 'EPT_S_NOT_REGISTERED (1753): '
  run "$spread_groups" --timeout
  expect_code 64
  run "$spread_groups" --help
  expect_code 0
  expect_out 'spread_groups [--timeout MS] [CLUSTER]'
}

registry_example_without_a_cluster_fails() {
  example
  expect_code 1
  expect_err 'OpenCluster: EPT_S_NOT_REGISTERED (1753): '
  example NONE
  expect_code 1
  expect_empty "$out"
  expect_err 'OpenCluster: RPC_S_SERVER_UNAVAILABLE (1722): '
  example --all
  expect_code 64
  example --help
  expect_code 0
  expect_out 'registry_example [--keep] [CLUSTER]'
}

# ---- Linux ----------------------------------------------------------------------------------------------------------

bar_is_redrawn_on_a_terminal() {
  command -v script >/dev/null || exit "$skipped"
  configure '{"scenario":{"resources":{"Cluster IP Address":{"status":5057}}}}'
  last="create_cluster on a terminal"
  code=0
  # A narrow window, so that lines have to be cut.
  # shellcheck disable=SC2016  # the inner shell expands it
  PROGRAM=$create_cluster script -qec \
    'stty cols 50; "$PROGRAM" --name C1 --node LONGNODENAME1234567890 --ip 10.0.0.10/24' /dev/null \
    </dev/null >"$temp/typescript" || code=$?
  tr '\r' '\n' <"$temp/typescript" >"$out"
  expect_code 2
  expect_line '^\[#\.+\] +6%  Initialize  C1'
  expect_line '^\[#+\] 100%  '
  expect_line '^100%  .* warning: ERROR_CLUSTER_IPADDR_IN_USE \(5057\): '
  if grep -E '^\[.{49}' "$out"; then fail "a bar that wraps"; fi
}

output_that_cannot_be_written_is_an_error() {
  [[ -w /dev/full ]] || exit "$skipped"
  out=/dev/null # that what is shown of a failure ends
  last="output to a full device"
  for call in "create_cluster --name C1 --node N1" "create_cluster --json --name C2 --node N2" "create_cluster --help" \
    "cluster_info C1" "cluster_info --help" "watch_cluster --help"; do
    code=0 program=${call%% *}
    # shellcheck disable=SC2086  # several words
    "${!program}" ${call#* } >/dev/full 2>"$err" || code=$?
    expect_code 1
    expect_err 'the output could not be written'
  done
}

library_beside_the_program_comes_first() {
  mkdir "$temp/alone"
  cp "$create_cluster" "$temp/alone"
  export LD_LIBRARY_PATH=${create_cluster%/*}${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
  run "$temp/alone/create_cluster" --name C1 --node N1
  expect_code 0
  echo "no library" >"$temp/alone/libclusapi.so"
  run "$temp/alone/create_cluster" --name C2 --node N2
  expect_code 1
  expect_err 'ERROR_MOD_NOT_FOUND (126): '
  expect_err "$temp/alone/libclusapi.so"
}

# With the system's own library there are no causes: here a library that has none.
library_without_causes_is_enough() {
  mkdir "$temp/bare"
  cp "$create_cluster" "$temp/bare"
  ln -s "${create_cluster%/*}/bare_library.so" "$temp/bare/libclusapi.so"
  run "$temp/bare/create_cluster" --name C1 --node N1
  expect_code 1
  expect_err 'Cluster C1 is not formed: ERROR_ACCESS_DENIED (5): Access is denied.'
}

# The program as a user without HOME and without a home folder, as many containers have it.
as_nobody() {
  unshare --map-user=54321 true 2>/dev/null || exit "$skipped"
  run unshare --map-user=54321 env -i "$@"
}

user_without_a_home_is_told_to_name_a_folder() {
  for program in "$create_cluster" "$cluster_info"; do
    as_nobody "$program"
    expect_code 1
    expect_err 'No state folder is known, as HOME is not set'
    expect_err 'Set CLUSAPI_STATE_DIR to a folder of your own.'
  done
  as_nobody CLUSAPI_STATE_DIR="$state" "$create_cluster"
  expect_code 0
}

# A home that cannot be written is mounted, so that it stops root, too.
home_that_is_read_only_is_told() {
  mkdir "$temp/home"
  unshare --map-root-user --mount mount -t tmpfs -o ro none "$temp/home" 2>/dev/null || exit "$skipped"
  unset CLUSAPI_STATE_DIR XDG_STATE_HOME
  # shellcheck disable=SC2016  # the inner shell expands it
  HOME=$temp/home run unshare --map-root-user --mount sh -c 'mount -t tmpfs -o ro none "$HOME" && exec "$0"' "$create_cluster"
  expect_code 1
  expect_err "ERROR_ACCESS_DENIED (5): The state folder cannot be created: $temp/home/.local: Read-only file system."
  expect_err 'Set CLUSAPI_STATE_DIR to a folder of your own.'
}

disk_that_is_full_is_told() {
  mkdir "$state"
  unshare --map-root-user --mount mount -t tmpfs -o size=16k,mode=700 none "$state" 2>/dev/null || exit "$skipped"
  # shellcheck disable=SC2016  # the inner shell expands it
  run unshare --map-root-user --mount sh -c 'mount -t tmpfs -o size=16k,mode=700 none "$0" && exec "$1"' "$state" "$create_cluster"
  expect_code 1
  expect_err 'ERROR_DISK_FULL (112): The disk with the state folder is full. Free some space, and try again.'
  expect_err "$state"
}

clusters_on_a_read_only_disk_are_shown() {
  local mount='mount --bind "$0" "$0" && mount -o remount,ro,bind "$0"'
  create --name C1 --node N1 --node N2
  unshare --map-root-user --mount sh -c "$mount" "$state" 2>/dev/null || exit "$skipped"
  run unshare --map-root-user --mount sh -c "$mount && exec \"\$@\"" "$state" "$cluster_info" C1
  expect_code 0
  expect_empty "$err"
  expect_line '^  N1 +[0-9]+ +Up +1$'
  run unshare --map-root-user --mount sh -c "$mount && exec \"\$@\"" "$state" "$create_cluster" --name C2 --node N3
  expect_code 1
  expect_err "ERROR_ACCESS_DENIED (5): The clusters in the state folder $state are read-only"
  info C1
  expect_code 0
}

state_folder_that_others_may_write_says_what_to_run() {
  (umask 002 && mkdir "$state")
  create
  expect_code 1
  expect_err "\"chmod 700 $state\" keeps them out."
  chmod 700 "$state"
  create
  expect_code 0
}

# Under Wine the user is an administrator, and a folder of another Unix user belongs to somebody else.
administrator_uses_the_state_folder_of_a_user_unless_others_may() {
  ((EUID == 0)) || exit "$skipped"
  mkdir -m 700 "$state"
  chown 12345 "$state"
  create --name C1 --node N1
  expect_code 0
  chmod 777 "$state"
  create --name C2 --node N2
  expect_code 1
  expect_err 'ERROR_ACCESS_DENIED (5): '
  expect_err 'belongs to another account, and is accessible to others. Set CLUSAPI_STATE_DIR'
}

arguments_cannot_command_a_terminal_and_are_utf8() {
  local program word
  for program in "$create_cluster" "$cluster_info" "$watch_cluster" "$registry_example" "$spread_groups"; do
    for word in $'x\e[31m' $'-\e[31m'; do
      run "$program" "$word"
      if grep -q $'\e' "$out" "$err"; then fail "${program##*/} repeats a control character"; fi
    done
    refused "$program" $'Gesch\xe4ft'
    expect_err '"Gesch?ft" is not UTF-8'
  done
  create --name $'x\e[31m' --node N1
  expect_err 'Cluster x [31m is not formed'
}

"$name"
exit "$failures"
