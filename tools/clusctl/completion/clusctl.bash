# Written by "clusctl completion bash".
_clusctl() {
  local word quote words=() given=0 glued=''
  # bash passes the words as they were typed, with their quotes and backslashes, and cuts them at : and =.
  for word in "${COMP_WORDS[@]:1:COMP_CWORD}"; do
    quote=${word:0:1}
    if [[ $word =~ ^[:=]+$ ]] && ((${#words[@]})); then
      words[-1]+=$word
      given=${#words[-1]} glued=1 quote=''
      continue
    fi
    if [[ $quote == [\"\'] ]]; then word=${word:1} word=${word%"$quote"}; else quote=''; fi
    # shellcheck disable=SC2162  # read is to take the backslashes away
    [[ $quote == "'" ]] || IFS= read word <<<"$word"
    if [[ $glued ]]; then words[-1]+=$word glued=''; else words+=("$word") given=0; fi
  done
  COMPREPLY=()
  while IFS= read -r word; do
    word=${word:given}
    case $quote in
      '') printf -v word %q "$word"; word=${word//\\,/,} ;;
      \") word=${word//\\/\\\\} word=${word//\$/\\\$} word=${word//\`/\\\`} word=${word//\"/\\\"} ;;
      *) word=${word//\'/\'\\\'\'} ;;
    esac
    COMPREPLY+=("$word")
  done < <(clusctl complete -- "${words[@]}" 2>/dev/null)
}
complete -o default -F _clusctl clusctl
