#pragma once
// Errors and warnings on standard error: as text for people or, with CLUSCTL_MESSAGES=json, as one object a line.
#include <string>

#include "failure.hpp"
#include "json.hpp"

namespace clusctl {

// Reads the variable and removes it, so that the programs that clusctl starts do not inherit it.
void choose_message_format();
bool are_messages_json();

// `topic` lets a program pick out a kind of warning.
void warn(const std::string& text, const char* topic = nullptr);

// People read a warning. For programs it has another level, so that it fails no fixture.
void advise(const std::string& text, const Json& more_members = Json::object());

void print_error(const Failure& failed);
void print_error(const WrongUsage& wrong);

}  // namespace clusctl
