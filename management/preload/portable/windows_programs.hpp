#pragma once
// What the command lines of Windows' own programs mean. The hooks use it on Windows, and clusctl under WSL. Pure.
//
// `words` always begins with the program.
#include <string>
#include <string_view>
#include <vector>

namespace clus::preload {

// Both ignore case. * stands for any text, and % for any without a space.
bool matches(std::wstring_view pattern, std::wstring_view text);
bool matches_any(std::wstring_view patterns, std::wstring_view text, std::wstring_view separators = L",");

std::wstring without_extension(std::wstring_view file);

struct ProgramUse {
  std::wstring_view subject{};  // as in CLUSAPI_ALLOW_ON_HOST; empty: the program is not listed
  bool changes = false;
  bool is_harmless_with_hooks = false;  // it concerns only files, or what they simulate
};

// `name` has no folder and no extension.
ProgramUse use_of_program(std::wstring_view name, const std::vector<std::wstring>& words);

// Returns the message for a program that a session may not run.
std::wstring refusal_of_program(const std::wstring& name, const std::wstring& computer);

struct ShutdownRequest {
  enum class Action { NotUnderstood, Abort, Restart, Stop };
  Action action = Action::NotUnderstood;
  std::wstring machine{};  // as given; empty: the local one
};

// Source: Microsoft, Windows Commands, "shutdown".
ShutdownRequest read_shutdown(const std::vector<std::wstring>& words);

}  // namespace clus::preload
