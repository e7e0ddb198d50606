#pragma once
// Reads the command line.
#include <string>
#include <vector>

#include "command.hpp"

namespace clusctl {

struct CommandLine {
  Call call;  // without a command: help or version was asked for
  bool help = false;
  bool version = false;
  std::string about;  // words with which commands begin, when help is asked for that is about no single one
};

// Returns whether the arguments end with the command line of another program.
bool carries_command(const std::vector<std::string>& arguments);

// Without the name of the program. WrongUsage quotes the word that is wrong, and suggests the right one.
CommandLine read_command_line(const std::vector<std::string>& arguments);

}  // namespace clusctl
