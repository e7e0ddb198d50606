#!/usr/bin/env bash
# One case about what clusctl does every day: making clusters, groups and resources, and looking at them.
#   commands_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"
. "$here/ctl.sh"

begin() { does cluster create C1 --node N1,N2 --node N3; }

# The group of the README: two resources, of which one needs the other, on N1 and back there by itself.
make_web() {
  does group create Web --owner N1
  does resource create 'Web Disk' --group Web --type 'Generic Application' --placeholders
  does resource create 'Web App' --group Web --type 'generic application' --placeholders --needs 'Web Disk'
  does group set Web AutoFailbackType=1
  does group online Web N1 --wait
}

# The file was made by the library of that commit: a cluster with the group Web, a paused node, and values in the registry.
state_of_6cacc0e_opens_whole() {
  install -d -m 700 "$state"
  install -m 600 "$here/../../data/state-6cacc0e.db" "$state/cluster.db"
  ctl show
  expect_code 0
  expect_line '^  N1 +1 +Up +1$'
  expect_line '^  N3 +3 +Paused +1$'
  expect_line '^  Web +Online +N1 '
  expect_line '^  Web App +Online +Web '
  ctl dump 'Example\Settings'
  expect_line '^  Mode +REG_SZ +kept$'
  expect_line '^  Large +REG_BINARY +78 78 '
  prints 10.0.0.254 interface get 'N1 - Ethernet' Address      # which that library did not give
  prints N1 --cluster 10.0.0.254 node get N1 NodeName
  ctl health
  expect_out 'Resource "Web App" would fail at its next start'
  for each in 'Web Disk' 'Web App'; do ctl resource set "$each" --private CommandLine=app CurrentDirectory=.; done
  does group move Web N2 --wait
  ctl group show Web
  expect_line '^  Owner +N2$'
  expect_line '^  Preferred owners +N1, N2$'
  does node down N2 --wait
  ctl group list
  expect_line '^  Web +Online +N1 '
}

list_of_clusters_says_why_there_is_none() {
  does cluster list
  configure '{"strictt": true}'
  fails 'strictt: is not a known key' cluster list
}

group_prefers_a_node_and_comes_back_to_it() {
  begin
  make_web
  prints 1 group get Web AutoFailbackType
  does node down N1 --wait
  ctl group list
  expect_line '^  Web +Online +N[23] '
  does node up N1 --wait
  ctl group list
  expect_line '^  Web +Online +N1 '
}

clusters_are_made_listed_and_destroyed() {
  begin
  does cluster create C2 --node M1 --ip 10.0.0.20/24
  ctl cluster list
  expect_line '^  C1 +Held +3 +3$'
  expect_line '^  C2 +Held +1 +1$'
  fails 'C1, C2' show
  expect_err 'clusctl --cluster NAME'
  ctl --cluster M1 show
  expect_line '^Cluster  C2$'
  does cluster destroy c2
  ctl show
  expect_line '^Cluster  C1$'
  fails 'ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME (5900)' cluster create C1 --node M2
}

nodes_are_added_and_evicted() {
  begin
  does node add N4
  ctl node list
  expect_line '^  N4 +4 +Up '
  does node evict N4
  fails 'ERROR_CLUSTER_NODE_NOT_FOUND (5042)' node show N4
  expect_err 'N1, N2, N3'
}

groups_and_resources_are_renamed_moved_and_deleted() {
  begin
  make_web
  does group rename web Site
  does resource rename 'Web App' App
  ctl group show Site
  expect_line '^  Resources +Web Disk, App$'
  does group create Other
  fails 'ERROR_INVALID_STATE (5023)' resource delete App
  expect_err 'clusctl resource offline "App"'
  does group move Site N2 --wait
  ctl group show Site
  expect_line '^  Owner +N2$'
  does group stop Site --wait
  fails 'ERROR_DIR_NOT_EMPTY (145)' group delete Site
  does resource delete App
  does group delete Site --force
  does group delete Other
  ctl group list
  if grep -q -e Site -e Other "$out"; then fail 'a deleted group is listed'; fi
}

owners_and_dependencies_are_shown_and_set() {
  begin
  make_web
  does group owners Web --set N2,N1
  prints 'N2
N1' group owners Web
  does group owners Web --add N3 --remove n2
  prints 'N1
N3' group owners Web
  does group owners Web --clear
  prints '' group owners Web
  prints 'N1
N2
N3' resource owners 'Web App'
  does resource owners 'Web App' --set N1,N3
  prints 'N1
N3' resource owners 'Web App'
  does resource owners 'Web App' --add N2 --remove N3
  prints 'N1
N2' resource owners 'Web App'
  prints '[Web Disk]' resource dependencies 'Web App'
  does resource create IP --group Web --type 'Generic Application'
  does resource dependencies 'Web App' --remove 'Web Disk'
  does resource offline 'Web App' --wait
  does resource dependencies 'Web App' --set '[Web Disk] or [IP]'
  prints '([Web Disk] or [IP])' resource dependencies 'web app'
}

properties_are_shown_and_set() {
  begin
  make_web
  does group set Web 'Description=a  b' AntiAffinityClassNames='["x, y","z"]'
  prints 'a  b
"x, y", "z"' group get Web description AntiAffinityClassNames
  does cluster set Description=here
  prints here cluster get Description
  does node set N1 NodeWeight=0
  prints 0 node get N1 NodeWeight
  does network set 'Cluster Network 1' Role=1
  prints 1 network get 'Cluster Network 1' Role
  does type set 'Generic Script' IsAlivePollInterval=7000
  prints 7000 type get 'Generic Script' IsAlivePollInterval
  does interface set 'N1 - Ethernet' Description=first
  prints first interface get 'N1 - Ethernet' Description
  ctl resource set 'Web App' --private CommandLine=app.exe Threads=4
  expect_code 0
  expect_out 'stored: '
  prints 'app.exe
4' resource get 'Web App' --private CommandLine Threads
  fails 'did you mean "Description"?' group set Web Descripton=x
  fails 'AutoFailbackType takes a number, not "soon"' group set Web AutoFailbackType=soon
  fails 'cannot be set' node set N1 NodeName=N7
  refused "$clusctl" group set Web AutoFailbackType
}

witness_and_majority_are_set() {
  begin
  does resource create Share --group 'Cluster Group' --type 'File Share Witness' --placeholders
  fails 'ERROR_RESOURCE_NOT_ONLINE (5004)' quorum witness Share
  does resource start Share --wait
  does quorum witness Share
  prints 'Node majority and witness Share, vote 0' quorum show
  does quorum majority
  prints 'Node majority' quorum show
  does quorum majority
}

lost_quorum_is_explained_and_shown() {
  begin
  make_web
  does quorum cut
  ctl show
  expect_code 1
  expect_line '^Quorum   Lost$'
  expect_line '^  N1 +1 +(Up|Down) '
  expect_line '^  Web App +Offline +Web '
  expect_err 'clusctl --cluster C1 quorum restore'
  ctl cluster list
  expect_line '^  C1 +Lost +3 '
  does quorum restore --wait
  ctl group list
  expect_line '^  Web +Online +N1 '
}

change_that_takes_too_long_is_told() {
  configure '{"timeouts": {"online_ms": 60000}}'
  begin
  does group create Web
  does resource create App --group Web --type 'Generic Application' --placeholders
  ctl group online Web --wait --timeout 50
  expect_code 2
  expect_err '50 ms'
}

everything_shown_is_there_as_json() {
  command -v python3 >/dev/null || exit "$skipped"
  begin
  make_web
  local call count=0
  for call in show 'cluster list' 'cluster get' 'node list' 'node show N1' 'node get N1' 'group list' 'group show Web' \
    'group get Web' 'group owners Web' 'resource list' 'quorum show' 'type list' 'network list' 'interface list'; do
    # shellcheck disable=SC2086  # several words
    ctl $call --json
    expect_code 0
    cp "$out" "$temp/$((count += 1)).json"
  done
  python3 - "$temp"/*.json <<'END' || fail 'that is not the cluster'
import json, sys
read = {path.rsplit("/", 1)[1]: json.load(open(path, encoding="utf-8")) for path in sys.argv[1:]}
all = read["1.json"]
assert all["cluster"]["name"] == "C1" and all["quorum"]["type"] == "NodeMajority" and len(all["nodes"]) == 3
assert {"Web App": "Online", "Web Disk": "Online"} == {each["name"]: each["state"] for each in all["resources"]}
assert read["9.json"]["AutoFailbackType"] == 1 and read["10.json"] == ["N1"]
END
}

names_and_values_cannot_command_a_terminal() {
  begin
  does group create Web
  does group set Web "Description=$(printf 'a\033[31m\302\2331m\342\200\256b')"
  local call
  for call in 'group get Web Description' 'group get Web' 'group get Web --json' dump; do
    # shellcheck disable=SC2086  # several words
    ctl $call
    if LC_ALL=C grep -q -e "$(printf '\033')" -e "$(printf '\302\233')" -e "$(printf '\342\200\256')" "$out"; then
      fail "$last: has what it should not"
    fi
  done
  prints 'a [31m 1m b' group get Web Description
  ctl group get Web --json
  expect_out 'a\u001b[31m\u009b1m\u202eb'
  ctl group show "$(printf 'X\033[31m')"
  if LC_ALL=C grep -q "$(printf '\033')" "$err"; then fail "$last: repeats a control character"; fi
}

wrong_words_are_quoted_and_the_right_ones_suggested() {
  refused "$clusctl" shwo
  expect_err '"shwo" is not a command; did you mean "show"?'
  refused "$clusctl" node lose N1
  expect_err '"lose" is not a command of "node"; available: list, '
  refused "$clusctl" group
  expect_err 'list, show, '
  refused "$clusctl" node pause N1 --drian
  expect_err '"--drian" is not an option of "node pause"; did you mean "--drain"?'
  refused "$clusctl" node down N1 N2
  expect_err '"N2"'
  refused "$clusctl" group move
  expect_err 'GROUP is missing'
  refused "$clusctl" group move Web --wait --timeout soon
  expect_err '"soon"'
  refused "$clusctl" cluster create C1
  expect_err '--node is missing'
  refused "$clusctl" cluster create C1 --node N1 --ip 10.0.0.1/x
  expect_err '"10.0.0.1/x"'
  if [[ -e $state ]]; then fail "there is a state folder"; fi
  begin
  does group create Web
  fails 'There is no group "Wbe"; did you mean "Web"?' group offline Wbe
  fails 'did you mean "Generic Script"?' resource create App --group Web --type 'Generic Scrpt'
  fails 'available: N1, N2, N3.' node down N9
  fails 'did you mean "C1"?' --cluster C10 show
}

options_may_stand_anywhere_and_names_may_be_any_words() {
  begin
  does --drain node pause N2
  does node --cluster C1 resume N2
  does group create node
  does group offline node
  does group create '[a, b]'
  does group delete '[a, b]'
  does -- group create --json
  does group delete -- --json
}

every_command_has_help() {
  ctl help
  expect_code 0
  expect_line '^  group +Create.*alias: role'
  expect_line '^  completion +Generate'
  cp "$out" "$temp/help"
  ctl --help
  cmp -s "$out" "$temp/help" || fail 'help and --help differ'
  ctl help group move
  expect_out 'clusctl group move [options] GROUP [NODE]'
  expect_out '--wait'
  expect_out 'clusctl group move Web N2 --wait'
  cp "$out" "$temp/help"
  ctl group move --help
  cmp -s "$out" "$temp/help" || fail 'help of a command and its --help differ'
  ctl node --help
  expect_out 'node evict NODE'
  ctl --version
  expect_line '^clusctl [0-9]+\.[0-9]+\.[0-9]+( \([0-9a-f]{12}\))?$'
  refused "$clusctl" help grup
  expect_err 'did you mean "group"?'
}

role_is_an_alias_of_group() {
  begin
  does role create role
  ctl group show role
  expect_code 0
  does resource create One --role role --type 'Generic Application'
  does --role role resource create Two --type 'Generic Application'
  does resource create Three --role=role --type 'Generic Application'
  ctl role show role
  for each in One Two Three; do expect_out "$each"; done
  does wait role role Offline
  does role stop role --wait
  ctl help role
  expect_out 'group move GROUP [NODE]'
  ctl role --help
  expect_out 'group move GROUP [NODE]'
  ctl help wait role
  expect_out 'clusctl wait group [options]'
  prints 'role' complete -- ro
  prints 'role' complete -- wait ro
  prints 'move' complete -- role m
  prints '--role' complete -- resource create X --ro
  prints 'role' complete -- resource create X --role r
  refused "$clusctl" node list --role role
}

slash_question_mark_shows_help() {
  ctl '/?'
  expect_code 0
  expect_out 'clusctl [--cluster NAME] COMMAND'
  ctl node '/?'
  expect_out 'node evict NODE'
  ctl group move Web --wait '/?'
  expect_out 'clusctl group move [options]'
  ctl run --node N1 '/?'
  expect_out 'clusctl run [options]'
}

slash_question_mark_can_be_an_argument() {
  begin
  fails '"/?"' group show -- '/?'
  fails '"/?"' -- group show '/?'
  refused "$clusctl" watch --count '/?'
  expect_err '"/?"'
  ctl run --keep never no-such-program '/?'
  expect_code 127
  expect_empty "$out"
}

words_are_completed() {
  prints 'show' complete -- sh
  prints 'move' complete -- group m
  prints '--wait' complete -- group move Web --w
  begin
  does group create 'Web Site'
  prints 'Web Site' complete -- group move w
  prints 'N1
N2
N3' complete -- group move 'Web Site' ''
  prints 'C1' complete -- --cluster ''
  prints '' complete -- group move 'Web Site' N1 ''
}

# ---- Linux ----------------------------------------------------------------------------------------------------------

pages_are_those_of_the_program() {
  local project=$here/../../..
  "$project/tools/write-pages" "$clusctl" "$temp/project"
  local file
  for file in tools/clusctl/{clusctl.1,completion/{clusctl.bash,_clusctl,clusctl.ps1}}; do
    diff "$project/$file" "$temp/project/$file" || fail "$file is older than the program: tools/write-pages $clusctl"
  done
  [[ $("$clusctl" help --markdown) == *'| `node down NODE` | Inject a node failure |'* ]] || fail 'the table lacks a command'
  if command -v man >/dev/null; then
    [[ -z $(man --warnings -l "$project/tools/clusctl/clusctl.1" 2>&1 >/dev/null) ]] || fail 'man complains'
  fi
}

bash_completes_words() {
  begin
  does group create 'Web Site'
  local got
  got=$(PATH=$(dirname "$clusctl"):$PATH bash -c '
    eval "$(clusctl completion bash)"
    COMP_WORDS=(clusctl group move w) COMP_CWORD=3
    _clusctl
    echo "${COMPREPLY[@]}"')
  [[ $got == 'Web\ Site' ]] || fail "bash completes '$got'"
}

"$name"
exit "$failures"
