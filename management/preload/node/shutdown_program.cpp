#include "preload/node/shutdown_program.hpp"

#include <algorithm>

#include "preload/files.hpp"
#include "preload/node/arguments.hpp"
#include "preload/node/power.hpp"
#include "preload/report.hpp"

namespace clus::preload {
namespace {

bool is_switch(std::wstring_view word, std::initializer_list<std::wstring_view> names) {
  return (word.starts_with(L'/') || word.starts_with(L'-')) &&
         std::ranges::any_of(names, [&](std::wstring_view name) { return same_path(word.substr(1), name); });
}

DWORD refuse_command_line() {
  report(L"In a test, shutdown.exe only restarts (/r) or stops (/s) a simulated computer. Refused: " +
         std::wstring(GetCommandLineW()));
  return ERROR_NOT_SUPPORTED;
}

// Returns the exit status, which is a Win32 code.
DWORD perform_shutdown(const std::vector<std::wstring>& words) {
  std::optional<bool> reboots;
  std::wstring machine;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const std::wstring& word = words[i];
    const bool has_next = i + 1 < words.size();
    if (is_switch(word, {L"a"})) return ERROR_NO_SHUTDOWN_IN_PROGRESS;  // none is ever delayed
    if (!reboots && is_switch(word, {L"r", L"g", L"s", L"sg", L"p"}))
      reboots = is_switch(word, {L"r", L"g"});
    else if (has_next && is_switch(word, {L"m"}))
      machine = words[++i];
    else if (has_next && is_switch(word, {L"t", L"d", L"c"}))
      ++i;
    else if (!is_switch(word, {L"f", L"hybrid", L"soft"}) && !is_switch(word.substr(0, 3), {L"t:", L"d:", L"c:"}))
      return refuse_command_line();
  }
  return reboots ? power::shut_down(machine.c_str(), *reboots) : refuse_command_line();
}

}  // namespace

void replace_shutdown_program() {
  const std::wstring program = program_of(GetCurrentProcess());
  if (same_path(file_name(program), L"shutdown.exe") && is_in_system_folder(program))
    TerminateProcess(GetCurrentProcess(), perform_shutdown(own_arguments()));
}

}  // namespace clus::preload
