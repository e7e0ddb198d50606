#!/usr/bin/env bash
# One case about the words that clusctl takes and prints: unusual names and values, hints, and the meaning of errors.
#   words_test.sh CASE CLUSCTL [EMULATOR...]
# shellcheck disable=SC2317,SC2034,SC2154,SC1091  # cases are called by name; variables are shared with programs.sh
# shellcheck disable=SC2016  # names have dollar signs
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

name=$1 clusctl=$2
emulator=("${@:3}")
. "$here/../../programs.sh"
. "$here/ctl.sh"

begin() {
  does cluster create C1 --node N1,N2,N3
  does group create Role
}

service() { does resource create --group Role --type 'Generic Service' --placeholders "$@"; }

eviction_without_clean_up_says_what_is_left() {
  begin
  configure '{"timeouts": {"retries": 0}, "scenario": {"nodes": {"N3": {"phase": "CleanupNode", "status": 5}}}}'
  fails 'ERROR_CLUSTER_EVICT_WITHOUT_CLEANUP (5896): ' node evict N3
  expect_err 'Hint: N3 is no longer a node. The cleanup is retried when the node is next added to a cluster.'
}

code_that_is_not_of_the_library_is_told_so() {
  configure '{"timeouts": {"retries": 0}, "scenario": {"nodes": {"N3": {"phase": "StartingClusSvc", "status": 536870999}}}}'
  ctl cluster create C1 --node N1,N2,N3
  expect_err 'error 536870999: The library does not define this error.'
}

lists_are_split_at_commas_unless_a_resource_is_called_so() {
  does cluster create C1 --node N1 --ip 10.0.0.10/24,10.1.0.10/24
  does group create Role
  service Data
  service Log
  service One --needs Data,Log
  prints '[Data] and [Log]' resource dependencies One
  service Data,Log
  service Two --needs Data,Log
  prints '[Data,Log]' resource dependencies Two
  fails 'There is no resource "Lag"' resource dependencies Two --add Data,Lag
}

new_property_keeps_its_leading_zeros() {
  begin
  ctl group set Role --private Code=0042 Count=42 None=0 Mask=0x10
  ctl group get Role --private --json
  for member in '"Code": "0042"' '"Count": 42' '"None": 0' '"Mask": 16'; do expect_out "$member"; done
}

word_that_is_not_utf8_is_refused() {
  begin
  refused "$clusctl" group create $'Gesch\xe4ft'
  expect_err '"Gesch?ft" is not UTF-8'
  refused "$clusctl" resource create R --group $'\xe4' --type T
  does group create $'\xef\xbf\xbd'
  prints $'\xe4' run -- printf %s $'\xe4'
}

columns_allow_for_wide_and_combining_letters() {
  begin
  local wide=$'\xe6\x95\xb0\xe6\x8d\xae' combined=$'Cafe\xcc\x81' # four columns each, as Role
  does group create "$wide"
  does group create "$combined"
  ctl group list
  for each in Role "$wide" "$combined"; do expect_out "  $each               Offline"; done
}

command_of_a_hint_works_in_a_shell() {
  begin
  does cluster create C2 --node M1
  for each in 'MSSQL$PROD' 'a "b" `c` \ '\''d' '-x y'; do
    service --cluster C1 -- "$each"
    does --cluster C1 resource online --wait -- "$each"
    fails 'Hint: clusctl ' --cluster C1 resource delete -- "$each"
    PATH=$(dirname "$clusctl"):$PATH bash -c "$(sed -n 's/^Hint: \(.*\) takes it offline\.$/\1/p' "$err")"
    does --cluster C1 resource delete -- "$each"
  done
}

completes() {
  local got
  got=$(PATH=$(dirname "$clusctl"):$PATH bash -c '
    eval "$(clusctl completion bash)"
    COMP_WORDS=(clusctl group show "$1") COMP_CWORD=3
    _clusctl
    printf %s "${COMPREPLY[@]}"' bash "$1")
  [[ $got == "$2" ]] || fail "bash completes $1 to $got, not $2"
}

bash_completes_words_with_quotes_and_backslashes() {
  begin
  does group create "Web \$ite's"
  completes 'Web\ ' "Web\\ \\\$ite\\'s"
  completes '"Web \$' "Web \\\$ite's"
  completes "'Web \$" "Web \$ite'\\''s"
}

"$name"
exit "$failures"
