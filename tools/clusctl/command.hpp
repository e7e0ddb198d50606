#pragma once
// What the commands of clusctl are called, what they take and what they do. From this one description come the parser, the help,
// the manual page, a table in Markdown and what a shell completes.
#include <optional>
#include <string>
#include <vector>

#include "objects.hpp"

namespace clusctl {

class Call;

enum class Count { One, Optional, Several, Any };  // Several: at least one

struct Argument {
  std::string name;
  Count count = Count::One;
  std::optional<Kind> names = {};                   // what it is the name of, if a shell can complete it
  std::vector<std::string> (*choices)() = nullptr;  // or the words that it can be
};

struct Option {
  std::string name;
  std::string value = {};  // what it is called in the help; N and MS are numbers; empty: a flag
  std::string text;
  bool repeated = false;
  std::optional<Kind> names = {};
  unsigned long least = 0;                          // of a number
  std::vector<std::string> (*choices)() = nullptr;  // values that a shell can complete without a cluster
};

struct Command {
  std::string words;  // "group move"
  std::string alias;  // another last word, may be empty
  std::vector<Argument> arguments;
  std::vector<Option> options;
  std::string summary;  // one line without a full stop
  std::string details;  // paragraphs, each on a line of its own; may be empty
  int (*run)(const Call& call) = nullptr;
  Kind kind = Kind::Cluster;  // what it is about, for those that do the same to all kinds of objects
  bool hidden = false;        // for shells
  bool carries = false;       // the arguments are another program's command line
};

const std::vector<Command>& commands();

// What every command takes.
const std::vector<Option>& common_options();

// "clusctl group move GROUP [NODE] [options]"
std::string synopsis(const Command& command);

// Replaces the alias "role" with "group" in the words that name a command.
std::vector<std::string> canonical_words(std::vector<std::string> words);

// The other long name of an option, or an empty string.
std::string alias_of(const Option& option);

// The option with this name or alias, or null.
const Option* find_option(const std::vector<Option>& options, const std::string& name);

// The command of these words, or null.
const Command* find_command(const std::vector<std::string>& words);

// The words that may stand behind the first one of a command; empty: the first ones.
std::vector<std::string> next_words(const std::string& first);

// A command as it was given: texts are UTF-8.
class Call {
 public:
  const Command* command = nullptr;
  std::string cluster;  // empty: that of this computer
  std::vector<std::string> words;

  std::string word(std::size_t index) const { return index < words.size() ? words[index] : std::string(); }

  bool has(const std::string& option) const;
  std::string text(const std::string& option) const;                // the last one; empty without
  std::vector<std::string> texts(const std::string& option) const;  // all
  std::vector<std::string> list(const std::string& option) const;   // all; several may stand in one word, with commas
  // Returns list(), but refuses an option that is given without an item, as by a variable that a script has not set.
  std::vector<std::string> filled_list(const std::string& option) const;
  unsigned long number(const std::string& option, unsigned long otherwise, unsigned long least = 0) const;

  struct Given {
    std::string option;
    std::vector<std::string> values;
  };
  std::vector<Given> given;  // options

 private:
  const std::vector<std::string>* values(const std::string& option) const;
};

}  // namespace clusctl
