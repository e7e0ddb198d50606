#!/usr/bin/env bash
# One case about values and names as people type and paste them.
#   typing_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
# shellcheck disable=SC2016,SC2088  # names have dollar signs, and a tilde is for the program
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"
. "$here/ctl.sh"

begin() {
  does cluster create C1 --node 'N1, N2 ,N3'
  does group create Role
}

private() { does group set Role --private "$@"; }

type_of_a_value_can_be_stated() {
  begin
  private --as text Port=1433
  private --as long Offset=5
  private --as qword Size=5000000000
  private --as binary Key=0042
  private --as expand Path=%TEMP%
  private --as texts Names=7
  ctl group get Role --private --types
  for row in 'Port +text +1433' 'Size +qword +5000000000' 'Key +binary +00 42' 'Path +expand +%TEMP%' \
    'Names +texts +"7"'; do expect_line "^  $row\$"; done
  private --as dword Port=1433
  ctl group get Role --private Port --types --json
  expect_out '"type": "dword"'
  fails 'The range is 0 to 4294967295.' group set Role --private Port=http
  expect_err '--as TYPE'
  fails 'Priority is of the type dword.' group set Role --as text Priority=1
  fails 'port is given twice.' group set Role --private Port=1 port=2
  refused "$clusctl" group set Role --private --as string A=1
}

text_is_not_changed_in_silence() {
  begin
  private Count=42
  ctl group set Role --private Count=0042 Mask=0x10
  expect_code 0
  expect_err 'Count=0042 is stored as the number 42; --as text'
  expect_err 'Mask=0x10 is stored as the number 16'
  private Mask=0x20
  for wrong in '["a","","b"]' '["a\u0000b"]'; do fails 'must not be empty' group set Role --private --as texts "List=$wrong"; done
  for wrong in '1 2' 012 '01 f'; do fails 'two digits per byte' group set Role --private --as binary "Bytes=$wrong"; done
  private $'Lines=a\tb'
  prints 'a b' group get Role --private Lines
  expect_err 'only --json shows'
}

what_get_prints_is_set_as_the_same_value() {
  begin
  private --as texts 'Plain=["C:\\a", "b, c"]' 'Quoted=["say \"x\"", "a\tb"]'
  private --as binary "Long=$(printf '%080d' 7)"
  ctl group get Role --private --json
  cp "$out" "$temp/before"
  for each in Plain Quoted Long; do
    ctl group get Role --private "$each"
    private "$each=$(cat "$out")"
  done
  prints "$(cat "$temp/before")" group get Role --private --json
}

option_that_is_set_to_false_is_off() {
  begin
  does resource create App --group Role --type 'Generic Service' --placeholders
  for no in false No 0; do fails ERROR_DIR_NOT_EMPTY group delete Role "--force=$no"; done
  refused "$clusctl" group delete Role --force=maybe
  does group delete Role --force=true
}

id_replaces_the_name_of_a_node_and_of_listed_groups() {
  does cluster create C1 --node N1,N2,N3
  does group create Web --owner 3,1
  does group create Db
  does group owners Web --remove 3 --add 2
  prints $'N1\nN2' group owners Web
  does group online Web 2 --wait
  does wait group Web Offline --on 2 --timeout 0
  ctl wait node 2 Gone --timeout 0
  expect_code 2
  does node down 3
  does wait node N3 Down --timeout 0
  fails 'There is no node "9"' node show 9

  ctl group show Db --json
  local id
  id=$(sed -n 's/.*"id": "\(.*\)".*/\1/p' "$out")
  does group needs Web "$id"
  does rule define Near --type SameNode --group "{$id}"
  ctl export
  expect_out '"needs": ["Db"]'
  expect_out '"groups": ["Db"]'
}

id_in_braces_names_the_object_of_a_history_or_fault() {
  does cluster create C1 --node N1
  does role create Web --service web
  local id
  ctl group show Web --json
  id=$(sed -n 's/.*"id": "\(.*\)".*/\1/p' "$out" | head -n 1)
  prints 'No failure or move is recorded.' group history "{$id}"
  ctl resource show 'Web Service' --json
  id=$(sed -n 's/.*"id": "\(.*\)".*/\1/p' "$out" | head -n 1)
  prints 1 fault add --resource "{$id}"
}

commas_split_groups_unless_a_group_has_that_name() {
  does cluster create C1 --node N1
  local name
  for name in Web Db Data,Log; do does group create "$name"; done
  does rule define Near --type SameNode --group Web,Db --group Data,Log
  does rule define Far --type DifferentNode --group Web,
  ctl export
  expect_out '"groups": ["Data,Log", "Db", "Web"]'
}

validation_ignores_a_lost_path_of_a_node_that_it_does_not_test() {
  does cluster create C1 --node N1,N2,N3
  does computer set N1 N2 N3 --disk 1
  does node down N3
  prints 1 fault add --type 'Physical Disk' --at path --node N3
  ctl cluster validate --node N1,N2 --include Storage
  ! grep -q 'no path' "$out" "$err" || fail 'it names a lost path'
}

empty_name_destroys_no_cluster() {
  does cluster create C1 --node N1
  ctl cluster destroy ''
  expect_code 64
  ctl cluster destroy '' --force
  expect_code 64
  does cluster destroy C1
}

empty_list_is_neither_all_nor_dropped() {
  does cluster create C1 --node N1,N2
  local command
  for command in 'cluster validate --node' 'cluster validate --include' 'network create Back 10.9.0.0/24 --node' \
    'computer set N1 --disk' 'computer set N1 --features' 'resource owners Unused --set'; do
    [[ $command != resource* ]] || does resource create Unused --group 'Cluster Group' --type 'Generic Service'
    # shellcheck disable=SC2086  # its words
    ctl $command ''
    expect_code 64
    expect_err "${command##* } "
  done
}

option_without_effect_is_told() {
  ctl cluster create C1 --node N1,N2 --ignore-network 10.9.0.0/24
  expect_err '--ignore-network has no effect'
  ctl role create Web --service first --service second
  expect_err 'only the last one counts'
  ctl role online Web --timeout 5s
  expect_code 0
  expect_err '--timeout has no effect'
}

owners_are_set_and_added_at_once() {
  does cluster create C1 --node N1,N2,N3
  does role create Web --service web --owner N1
  does resource owners 'Web Service' --set n1 --add N2 --remove N3
  prints $'N1\nN2' resource owners 'Web Service'
}

number_that_reads_back_differently_warns() {
  does cluster create C1 --node N1
  does cluster set --private --as long Up=5
  ctl cluster set --private --as long Down=-5
  expect_code 0
  expect_err 'Down=-5 reads back as the dword 4294967291'
}

id_may_have_its_braces() {
  begin
  ctl group show Role
  ctl group show "{$(sed -n 's/^  Id  *//p' "$out")}"
  expect_line '^  Name +Role$'
}

# ---- Linux ----------------------------------------------------------------------------------------------------------

script_with_the_line_ends_of_windows_works() {
  begin
  printf '%s\r\n' '"$1" group set Role Description=mine' '"$1" group offline Role --wait ' >"$temp/script"
  run bash -e "$temp/script" "$clusctl"
  expect_code 0
  expect_err 'treated as a line ending'
  ctl group get Role Description --json
  expect_out '"mine"'
  prints 2 run -- sh -c 'echo ${#0}' $'a\r'
}

names_in_a_hint_can_be_pasted() {
  begin
  does group create 'MSSQL$PROD'
  fails "did you mean 'MSSQL\$PROD'?" group show 'MSSQL$PRD'
  fails "\"Cluster Group\", 'MSSQL\$PROD', Role." group show Other
}

tilde_makes_no_folder_of_that_name() {
  mkdir "$temp/here" "$temp/home"
  cd "$temp/here"
  export HOME=$temp/home CLUSAPI_STATE_DIR='~/clusters'
  begin
  [[ -e $HOME/clusters/cluster.db ]] || fail 'the clusters are not at home'
  configure '{"wrong": 1}'
  fails ERROR_BAD_CONFIGURATION show
  [[ -z $(ls -A) ]] || fail "it has made $(ls -A)"
}

typographic_quotes_in_a_hint_are_quoted_for_the_shell() {
  local single=$'\xe2\x80\x99' double=$'\xe2\x80\x9c'
  begin
  does group create "A${single}B${double}C"
  ctl group show Missing
  if ((${#emulator[@]})); then
    expect_err "'A$single${single}B${double}C'"
  else
    expect_err "\"A${single}B${double}C\""
  fi
}

# The words are cut as bash cuts them.
completes() {
  local got
  got=$(PATH=$(dirname "$clusctl"):$PATH bash -c '
    eval "$(clusctl completion bash)"
    COMP_WORDS=(clusctl "$@") COMP_CWORD=$#
    _clusctl
    printf %s "${COMPREPLY[@]}"' bash "${@:2}")
  [[ $got == "$1" ]] || fail "bash completes ${*:2} to $got, not $1"
}

bash_completes_behind_colons_commas_and_equal_signs() {
  begin
  does group create 'Net fd00::10 A'
  completes '10\ A' group show 'Net\ fd00' :: 1
  completes '10\ A' group show 'Net\ fd00' ::
  completes 'Cluster\ Group' resource create R --group = Cl
  completes 'N1,N2' group owners Role --set N1,n2
  completes Offline wait group Role of
  completes expand group set Role --as e
  # Without a candidate, bash completes file names only with this option.
  [[ $(bash -c "$("$clusctl" completion bash); complete -p clusctl") == *'-o default'* ]] || fail 'no file names'
}

"$name"
exit "$failures"
