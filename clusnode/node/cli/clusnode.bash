# Completes the commands and options of clusnode, as its --help lists them, and else the names of files.
_clusnode() {
  local word command='' choices
  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    if [[ -z $command && $word =~ ^[a-z][a-z-]*$ ]]; then command=$word; fi
  done
  if [[ $2 == -* ]]; then
    choices=$(clusnode ${command:+"$command"} --help 2>/dev/null | sed -nE 's/^  (-.,)?(--[a-z-]+).*/\2/p')
  elif [[ -z $command && $3 != --root ]]; then
    choices=$(clusnode --help 2>/dev/null | sed -nE '/^Subcommands:/,/^$/s/^  ([a-z-]+).*/\1/p')
  elif [[ $command == disallow && $3 != -* ]]; then
    choices=$(clusnode allowed 2>/dev/null | grep -E '^(application|unit|agent|dll)/')
  fi
  mapfile -t COMPREPLY < <(compgen -W "${choices-}" -- "$2")
}
complete -o default -F _clusnode clusnode
