# Written by "clusctl completion bash".
_clusctl() {
  local word quote words=()
  # bash passes the words as they were typed, with their quotes and backslashes.
  for word in "${COMP_WORDS[@]:1:COMP_CWORD}"; do
    quote=${word:0:1}
    if [[ $quote == [\"\'] ]]; then word=${word:1} word=${word%"$quote"}; else quote=''; fi
    # shellcheck disable=SC2162  # read is to take the backslashes away
    [[ $quote == "'" ]] || IFS= read word <<<"$word"
    words+=("$word")
  done
  COMPREPLY=()
  while IFS= read -r word; do
    case $quote in
      '') printf -v word %q "$word" ;;
      \") word=${word//\\/\\\\} word=${word//\$/\\\$} word=${word//\`/\\\`} word=${word//\"/\\\"} ;;
      *) word=${word//\'/\'\\\'\'} ;;
    esac
    COMPREPLY+=("$word")
  done < <(clusctl complete -- "${words[@]}" 2>/dev/null)
}
complete -F _clusctl clusctl
