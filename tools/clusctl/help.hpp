#pragma once
// What people read about the commands, all of it made from their description.
#include <string>

namespace clusctl {

// About a command, or about those that begin with its words; empty: the program.
std::string help_text(const std::string& words);

std::string manual_page();    // for man, in troff
std::string command_table();  // in Markdown

}  // namespace clusctl
