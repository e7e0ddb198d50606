#include "windows_program_posix.hpp"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <span>

#include "caller.hpp"
#include "config/caller.hpp"
#include "failure.hpp"
#include "launch/gaps.hpp"
#include "power_command.hpp"
#include "preload/portable/windows_programs.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

using clus::config::variable_called;
using clus::preload::matches_any;
using WideWords = std::vector<std::wstring>;

// Widens each byte to a wchar_t without decoding. This suffices, because the patterns to match are ASCII.
std::wstring bytes_as_wide(const std::string& text) { return {text.begin(), text.end()}; }
std::string wide_as_bytes(const std::wstring& text) { return {text.begin(), text.end()}; }

std::wstring program_name(const std::wstring& path) {
  const std::wstring file = path.substr(path.find_last_of(L"/\\") + 1);
  return matches_any(L"*.exe,*.com", file) ? clus::preload::without_extension(file) : file;
}

int simulate_shutdown(const WideWords& words) {
  using Action = clus::preload::ShutdownRequest::Action;
  auto [action, machine] = clus::preload::read_shutdown(words);
  if (action == Action::Abort) throw Failure{kFailed, "No shutdown is in progress, because none is delayed.", {}};
  const bool has_target = !machine.empty();
  machine.erase(0, machine.find_first_not_of(L'\\'));
  if (action == Action::NotUnderstood || (has_target && machine.empty()))
    throw Failure{kFailed, "These arguments of shutdown are not simulated, so nothing was shut down.",
                  R"(Use /r or /s, and optionally /m \\COMPUTER, /t SECONDS, /f, /c and /d.)"};
  if (matches_any(L".,localhost,127.0.0.1", machine)) machine.clear();
  shut_down_simulated(wide_as_bytes(machine), action == Action::Restart);
  return kDone;
}

bool is_allowed_on_windows(const WideWords& words) {
  const std::wstring allowed = bytes_as_wide(variable_called("CLUSAPI_ALLOW_ON_HOST")), name = program_name(words[0]);
  const auto lists = [&](std::wstring_view each) { return !each.empty() && matches_any(allowed, each, L", "); };
  return lists(name) || lists(name + L".exe") || lists(clus::preload::use_of_program(name, words).subject);
}

void refuse_change_in_session(const WideWords& words) {
  const std::wstring name = program_name(words[0]), computer = bytes_as_wide(variable_called("CLUSAPI_COMPUTER_NAME"));
  if (variable_called("CLUSAPI_REMOTE_SESSION").empty() || is_allowed_on_windows(words)) return;
  if (clus::preload::use_of_program(name, words).changes)
    throw Failure{ERROR_ACCESS_DENIED, wide_as_bytes(clus::preload::refusal_of_program(name, computer)), {}};
}

// Splits the arguments of a shell into commands, without interpreting quotes.
std::vector<WideWords> commands_of_shell(const WideWords& words) {
  std::vector<WideWords> commands(1);
  for (const std::wstring& text : std::span(words).subspan(1)) {
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
      end = std::min(text.find_first_of(L" \t'\";&|(){}\n", begin), text.size());
      const std::wstring word = text.substr(begin, end - begin);
      const bool is_prefix = commands.back().empty() && matches_any(L"-*,/*,start,call,Start-Process", word);
      if (!word.empty() && !is_prefix) commands.back().push_back(word);
      if (matches_any(L"/c,/k,-c,-Command", word) || text.find_first_of(L";&|(){}\n", end) == end)
        commands.emplace_back();
    }
  }
  std::erase(commands, WideWords());
  return commands;
}

// Returns whether a shell command shuts down or reboots the computer: with shutdown, a cmdlet or a method of
// Win32_OperatingSystem. Checks every word, to catch cases such as "if exist a shutdown /r".
bool has_power_command(const WideWords& command) {
  for (std::size_t i = 0; i < command.size(); ++i) {
    const std::wstring name = program_name(command[i]);
    const bool has_switch = i + 1 < command.size() && matches_any(L"-*,/*", command[i + 1]);
    if (matches_any(L"Restart-Computer,Stop-Computer", name)) return true;
    const bool is_method = i > 0 && matches_any(L"call,-MethodName,-Name", command[i - 1]);
    if (matches_any(L"*.Reboot,*.Shutdown,*.Win32Shutdown*", (is_method ? L"." : L"") + command[i])) return true;
    if ((i == 0 || has_switch) && matches_any(L"shutdown,@shutdown", name)) return true;
  }
  return false;
}

void check_shell(const WideWords& words) {
  for (const WideWords& command : commands_of_shell(words)) {
    if (has_power_command(command))
      throw Failure{kFailed, "A test may not shut down a real computer, and a shell of Windows is not simulated.",
                    "Call shutdown.exe directly, or use PowerShell for Linux."};
    if (!is_allowed_on_windows(words)) refuse_change_in_session(command);
  }
}

}  // namespace

int guard_windows_program(std::vector<std::string> words, bool is_part_of_windows) {
  WideWords wide_words;
  std::ranges::transform(words, std::back_inserter(wide_words), bytes_as_wide);
  const std::wstring name = program_name(wide_words[0]);
  if (is_part_of_windows && matches_any(L"shutdown", name)) return simulate_shutdown(wide_words);
  if (is_part_of_windows) refuse_change_in_session(wide_words);
  if (matches_any(L"cmd,powershell,pwsh,wmic", name)) check_shell(wide_words);
  if (!is_allowed_on_windows(wide_words))
    clus::launch::note_gap(variable_called("CLUSAPI_STATE_DIR"), clus::launch::Gap::Unguarded,
                           words[0].substr(words[0].rfind('/') + 1));
  for (const auto& [variable, value] : caller_variables()) put_variable(variable.c_str(), value);
  std::vector<char*> arguments(words.size() + 1);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  // Use the raw system call, because our preloaded execve() hook would start clusctl again.
  syscall(SYS_execve, arguments[0], arguments.data(), environ);
  constexpr int kCannotExecute = 126;
  throw Failure{kCannotExecute, words[0] + ": " + std::strerror(errno), {}};
}

}  // namespace clusctl
