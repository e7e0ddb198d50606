#include "runner/processes/unit_commands.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "runner/processes/drop_in.hpp"

namespace clus::runner::processes {
namespace {

struct UnitCommand {
  std::vector<std::string> words{};          // the program's path, and then its argv
  std::uint64_t began_us = 0, ended_us = 0;  // of the last run; 0 if unknown

  bool runs(const std::string& program) const { return std::filesystem::path(words.front()).filename() == program; }
};

bool is_number(const std::string& text) { return !text.empty() && text.find_first_not_of("0123456789") == text.npos; }

// Returns the commands of a list such as ExecStop. systemd reports each as its path, its argv and eight numbers, of
// which the third and fifth are the monotonic times of its start and exit.
std::vector<UnitCommand> commands_of(const Unit& unit, const char* list) {
  constexpr std::ptrdiff_t kNumbers = 8;
  const Bus::Values values = unit.list_of_service(list);
  std::vector<UnitCommand> commands;
  for (auto begin = values.begin(); begin != values.end();) {
    const auto first_number = std::search_n(begin + 1, values.end(), kNumbers, 0,
                                            [](const std::string& value, int) { return is_number(value); });
    if (first_number == values.end()) throw Failure(Error::InvalidData, "systemd has reported an incomplete command.");
    const auto end = std::find_if_not(first_number, values.end(), is_number), numbers = end - kNumbers;
    commands.push_back({{begin, numbers}, std::stoull(numbers[2]), std::stoull(numbers[4])});
    begin = end;
  }
  return commands;
}

bool only_signals_main_process(const UnitCommand& command) {
  const auto is_option_or_signal = [](const std::string& word) {
    return word.starts_with('-') || word.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ12") == word.npos;
  };
  const std::vector<std::string>& words = command.words;
  return command.runs("kill") && words.size() > 2 && (words.back() == "$MAINPID" || words.back() == "${MAINPID}") &&
         std::all_of(words.begin() + 2, words.end() - 1, is_option_or_signal);
}

std::vector<UnitCommand> stop_commands_of(const Unit& unit) {
  std::vector<UnitCommand> commands = commands_of(unit, "ExecStop");
  std::ranges::move(commands_of(unit, "ExecStopPost"), std::back_inserter(commands));
  std::erase_if(commands, [&](const UnitCommand& each) {
    const std::string& last = each.words.back();
    const bool is_marker =
        last.ends_with('/' + unit.name() + kStoppedSuffix) || last.ends_with('/' + unit.name() + kCleanedUpSuffix);
    return each.runs("true") || (each.runs("touch") && is_marker) || only_signals_main_process(each);
  });
  return commands;
}

}  // namespace

bool has_start_command(const Unit& unit) {
  return !std::ranges::all_of(commands_of(unit, "ExecStart"), [](const auto& each) { return each.runs("true"); });
}

bool has_stop_command(const Unit& unit) { return !stop_commands_of(unit).empty(); }

bool may_stop_command_have_timed_out(const Unit& unit) {
  if (unit.get_of_service("Result") != "timeout") return false;
  // systemd arms its timer shortly before it records the command's start, so leave a margin.
  const std::uint64_t in_time_us = std::stoull(unit.get_of_service("TimeoutStopUSec")) / 4 * 3;
  return std::ranges::any_of(stop_commands_of(unit), [&](const UnitCommand& each) {
    return each.began_us == 0 || each.ended_us < each.began_us || each.ended_us - each.began_us >= in_time_us;
  });
}

}  // namespace clus::runner::processes
