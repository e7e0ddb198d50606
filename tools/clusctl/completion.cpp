#include <algorithm>
#include <cstdio>

#include "actions.hpp"
#include "clusters.hpp"
#include "failure.hpp"
#include "suggest.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

using Words = std::vector<std::string>;

struct Shell {
  const char *name, *script;
};

// Each asks the program itself what may stand in place of the last word.
constexpr Shell kShells[] = {
    {"bash", R"script(# Written by "clusctl completion bash".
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
)script"},
    {"zsh", R"script(#compdef clusctl
# Written by "clusctl completion zsh".
_clusctl() {
  local -a found
  found=("${(@f)$(clusctl complete -- "${(@Q)words[2,CURRENT]}" 2>/dev/null)}")
  compadd -a found
}
if [ "$funcstack[1]" = _clusctl ]; then _clusctl "$@"; else compdef _clusctl clusctl; fi
)script"},
    {"powershell", R"script(# Written by "clusctl completion powershell".
Register-ArgumentCompleter -Native -CommandName clusctl -ScriptBlock {
  param($word, $line, $position)
  $words = @($line.CommandElements | Select-Object -Skip 1 | ForEach-Object { "$_".Trim('"', "'") })
  if (-not $word) { $words += '""' }
  clusctl complete -- @words 2>$null | ForEach-Object {
    if ($_ -match '[^\w.-]') { "'" + $_.Replace("'", "''") + "'" } else { $_ }
  }
}
)script"},
};

const Option* option_of(const Command* command, const std::string& name) {
  for (const auto* options : {command ? &command->options : &common_options(), &common_options()}) {
    const auto found =
        std::find_if(options->begin(), options->end(), [&](const auto& each) { return each.name == name; });
    if (found != options->end()) return &*found;
  }
  return nullptr;
}

// What stands in front of the last word.
struct Before {
  const Command* command = nullptr;
  Words words;  // of the command while it is not complete, then its arguments
  std::string cluster;
  const Option* open = nullptr;  // the last word is its value
};

Before read_before(const Words& words) {
  Before before;
  for (const auto& word : words) {
    if (before.open) {
      if (before.open->name == "--cluster") before.cluster = word;
      before.open = nullptr;
    } else if (word.starts_with('-')) {
      const Option* option = option_of(before.command, word);
      if (option && !option->value.empty()) before.open = option;
    } else {
      before.words.push_back(word);
      if (before.command) continue;
      before.command = find_command(before.words);
      if (before.command) before.words.clear();
    }
  }
  return before;
}

Words objects(const Before& before, std::optional<Kind> kind) {
  Words names;
  if (!kind) return names;
  if (*kind == Kind::Cluster) {
    for (const auto& each : known_clusters()) names.push_back(each.name);
    return names;
  }
  return names_of(open_cluster(before.cluster).get(), *kind);
}

Words candidates(const Before& before, const std::string& last) {
  if (before.open) return before.open->choices ? before.open->choices() : objects(before, before.open->names);
  if (last.starts_with('-')) {
    Words names;
    for (const auto* options : {before.command ? &before.command->options : nullptr, &common_options()}) {
      if (!options) continue;
      for (const auto& each : *options) names.push_back(each.name);
    }
    return names;
  }
  if (!before.command) return next_words(before.words.empty() ? std::string() : before.words.front());
  if (before.command->words == "help") return next_words(before.words.empty() ? std::string() : before.words.front());
  const auto& arguments = before.command->arguments;
  if (arguments.empty()) return {};
  const std::size_t index = std::min(before.words.size(), arguments.size() - 1);
  const bool many = arguments[index].count == Count::Several || arguments[index].count == Count::Any;
  return before.words.size() < arguments.size() || many ? objects(before, arguments[index].names) : Words();
}

}  // namespace

int completion(const Call& call) {
  Words names;
  for (const auto& shell : kShells) {
    if (call.word(0) == shell.name) {
      std::fputs(shell.script, stdout);
      return kDone;
    }
    names.push_back(shell.name);
  }
  throw WrongUsage{"\"" + call.word(0) + "\" is no shell that is known" + did_you_mean(call.word(0), names),
                   call.command->words};
}

int complete(const Call& call) {
  const std::string last = call.words.back();
  try {
    for (const auto& each : candidates(read_before({call.words.begin(), call.words.end() - 1}), last)) {
      const bool fits = each.size() >= last.size() && same_name(each.substr(0, last.size()), last);
      if (fits) std::puts(one_line(each).c_str());
    }
  } catch (const Failure&) {  // nobody wants to read of it in the middle of a line
  }
  return kDone;
}

}  // namespace clusctl
