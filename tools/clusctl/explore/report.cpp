#include "explore/report.hpp"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <map>

#include "base/text.hpp"
#include "config/caller.hpp"
#include "config/exploration.hpp"
#include "explore/causes.hpp"
#include "text.hpp"

namespace clusctl::explore {
namespace {

#if defined(_WIN32)
// Quotes a word for the user's shell: cmd.exe if the variable PROMPT is set, or else PowerShell. For cmd.exe, closes
// the quotes around % and ", because the escape character ^ works only outside quotes.
std::string quoted_word(const std::string& word) {
  if (clus::config::variable_called("PROMPT").empty()) return for_shell(word);
  std::string text = "\"";
  const auto close = [&] { text.append(text.size() - 1 - text.find_last_not_of('\\'), '\\') += '"'; };
  for (const char letter : word) {
    if (letter == '"' || letter == '%') close();
    text += letter == '%' ? "^%\"" : letter == '"' ? "\\^\"\"" : std::string(1, letter);
  }
  close();
  return text;
}
#else
// Quotes a word for the shell. Uses $'...' escapes for control characters, which the report must not contain.
std::string quoted_word(const std::string& word) {
  if (one_line(word) == word) return for_shell(word);
  std::string text = "$'";
  for (const char letter : word) {
    const auto byte = static_cast<unsigned char>(letter);
    char octal[8];
    std::snprintf(octal, sizeof octal, "\\%03o", static_cast<unsigned>(byte));
    const bool is_plain = byte >= ' ' && byte <= '~' && letter != '\'' && letter != '\\';
    text += is_plain ? std::string(1, letter) : letter == '\n' ? "\\n" : octal;
  }
  return text + '\'';
}
#endif

std::string shell_word(const std::string& word) {
  const bool is_plain = !word.empty() && std::all_of(word.begin(), word.end(), [](unsigned char letter) {
    return std::isalnum(letter) != 0 || std::string_view("-_./:").find(static_cast<char>(letter)) != std::string::npos;
  });
  return is_plain ? word : quoted_word(word);
}

std::string repeating_command(const Exploration& exploration, const Trial& trial) {
  std::string line = "clusctl explore --only " + shell_word(trial.disturbance);
  for (const auto& word : exploration.options) line += ' ' + shell_word(word);
  // If the program failed without a fault, add --expect-status 0, so that the repeated run also reports a failure
  // instead of taking the nonzero status for an intended alarm.
  if (trial.disturbance == kUndisturbed && trial.status != 0 && has_kind(trial, {"error"}) &&
      std::ranges::count(exploration.options, "--expect-status") == 0)
    line += " --expect-status 0";
  line += " --";
  for (const auto& word : exploration.command) line += ' ' + shell_word(word);
  return line;
}

bool has_happened(const Trial& trial) { return trial.disturbed || trial.disturbance == kUndisturbed; }

bool is_clean_error(const Exploration& exploration, const Trial& trial) {
  return trial.disturbed && trial.findings.empty() && trial.doubts.empty() && trial.status != 0 &&
         trial.status != exploration.trials.front().status;
}

void print_clean_errors(const Exploration& exploration) {
  // Names of the injected faults, by called function and exit status.
  std::map<std::pair<std::string, int>, std::vector<std::string>> names;
  for (const Trial& trial : exploration.trials) {
    const auto disturbance = clus::config::Disturbance::from_text(trial.disturbance);
    if (!disturbance || !is_clean_error(exploration, trial)) continue;
    auto& known = names[{called_name(trial.site), trial.status}];
    if (std::find(known.begin(), known.end(), disturbance->name) == known.end()) known.push_back(disturbance->name);
  }
  if (names.empty()) return;
  std::puts("Clean exits with an error:");
  for (const auto& [place, known] : names)
    print_safe_line(stdout, "  %s: status %d after %s", place.first.c_str(), place.second, joined(known, ", ").c_str());
  std::puts("");
}

void print_left_out(const Exploration& exploration) {
  if (exploration.trials.front().truncated)
    std::printf("Skipped: the calls of a process after its first %s calls.\n",
                std::to_string(clus::config::kMostLearnedCalls).c_str());
  if (exploration.left_out.empty()) return;
  std::map<std::string, std::size_t> counts;
  for (const auto& each : exploration.left_out) ++counts[each.substr(0, each.find(':'))];
  std::printf("Skipped, because %s:\n", exploration.why_left_out.c_str());
  for (const auto& [function, count] : counts)
    std::printf("  %s: %s\n", function.c_str(), std::to_string(count).c_str());
  std::puts("");
}

// Returns a sentence that says what the exploration has skipped, or an empty string if it has skipped nothing.
std::string incompleteness_of(const Exploration& exploration) {
  const std::size_t skipped = exploration.left_out.size();
  if (skipped != 0)
    return "Incomplete: " + std::to_string(skipped) + " of " + std::to_string(skipped + exploration.trials.size() - 1) +
           " disturbances were skipped, because " + exploration.why_left_out + '.';
  const auto is_missed = [](const Trial& each) { return is_rerun(each.disturbance) && !each.disturbed; };
  if (const auto missed = std::ranges::count_if(exploration.trials, is_missed); missed != 0)
    return "Incomplete: " + std::to_string(missed) + " kills did not happen, because their runs made other calls.";
  const bool is_truncated = !exploration.trials.empty() && exploration.trials.front().truncated;
  return is_truncated ? "Incomplete: the last calls of a process were skipped, because it makes too many." : "";
}

Lines explanation_with_output(const Cause& cause) {
  Lines lines = explanation_of(*cause.finding);
  for (const Finding* const each : cause.others) lines.push_back("  also:   " + shell_word(each->id));
  lines.push_back("  after:  " + described(*cause.trial));
  const char* label = "  output: ";
  for (const std::string& line : cause.trial->last_output) lines.push_back(std::exchange(label, "          ") + line);
  return lines;
}

// Prints the totals and one line per finding. Truncates the list to fit a screen of 24 lines.
void print_summary(const Exploration& exploration, const Causes& causes) {
  constexpr std::size_t kListed = 16, kWidest = 110;
  const auto& trials = exploration.trials;
  std::printf("Findings: %s. Doubtful: %s. Runs: %s. Not applicable: %s. Skipped: %s.\n",
              std::to_string(causes.findings.size()).c_str(), std::to_string(causes.doubts.size()).c_str(),
              std::to_string(trials.size()).c_str(),
              std::to_string(std::ranges::count(trials, false, has_happened)).c_str(),
              std::to_string(exploration.left_out.size()).c_str());
  for (std::size_t i = 0; i < std::min(kListed, causes.findings.size()); ++i) {
    const Finding& each = *causes.findings[i].finding;
    const std::string subject = each.site.function.empty() ? each.text : called_name(each.site);
    std::string line = each.kind + (each.short_place.empty() ? "" : " at " + each.short_place) + ": " + subject;
    if (line.size() > kWidest) line = line.substr(0, clus::valid_utf8(line.substr(0, kWidest))) + "...";
    print_safe_line(stdout, "  %s", line.c_str());
  }
  if (causes.findings.size() > kListed)
    std::printf("  and %s more\n", std::to_string(causes.findings.size() - kListed).c_str());
  if (trials.front().status != 0)
    std::printf("Without a disturbance, the command exits with %d.\n", trials.front().status);
  std::puts("");
}

void print_finding(const Exploration& exploration, const Cause& cause) {
  const std::string runs = cause.runs.size() > 1 ? " (" + std::to_string(cause.runs.size()) + " runs)" : "";
  print_safe_line(stdout, "%s: %s%s", cause.finding->kind.c_str(), cause.finding->text.c_str(), runs.c_str());
  for (const std::string& line : explanation_with_output(cause)) print_safe_line(stdout, "%s", line.c_str());
  print_safe_line(stdout, "  repeat: %s", repeating_command(exploration, *cause.trial).c_str());
  if (exploration.has_input) std::puts("          with the same standard input");
  std::puts("");
}

void print_doubts(const std::vector<Cause>& doubts) {
  if (doubts.empty()) return;
  std::puts("Doubtful, and not counted as findings:");
  for (const Cause& each : doubts) {
    print_safe_line(stdout, "  %s", each.finding->text.c_str());
    for (const std::string& line : each.finding->details) {
      print_safe_line(stdout, "    %s", line.c_str());
      if (each.finding->kind != "harm") break;
    }
    print_safe_line(stdout, "    id %s, with --only %s", shell_word(each.finding->id).c_str(),
                    shell_word(each.trial->disturbance).c_str());
  }
  std::puts("");
}

Json json_of_causes(const Exploration& exploration, const std::vector<Cause>& causes) {
  Json all = Json::array();
  for (const Cause& each : causes) {
    Json others = Json::array();
    for (const Finding* const other : each.others) others.push_back(json_of(*other));
    all.emplace_back(json_of(*each.finding))
        .update({{"output", each.trial->last_output},
                 {"disturbance", each.trial->disturbance},
                 {"runs", each.runs.size()},
                 {"repeat", repeating_command(exploration, *each.trial)},
                 {"also", others}});
  }
  return all;
}

std::string for_xml(const std::string& text) {
  std::string escaped;
  for (const char letter : one_line(text)) {
    const bool is_markup = std::string_view("<>&\"").find(letter) != std::string_view::npos;
    escaped += is_markup ? "&#" + std::to_string(letter) + ';' : std::string(1, letter);
    // Replace U+FFFE and U+FFFF, which XML forbids, with U+FFFD.
    if (escaped.ends_with("\xEF\xBF\xBE") || escaped.ends_with("\xEF\xBF\xBF")) escaped.back() = '\xBD';
  }
  return escaped;
}

}  // namespace

std::string described(const std::string& disturbance) {
  const auto read = clus::config::Disturbance::from_text(disturbance);
  if (!read) return disturbance == kTwice ? "a finished run" : "no disturbance";
  return read->name + " at call " + std::to_string(read->number) + " of " + read->function +
         (read->object.empty() ? "" : " for \"" + read->object + '"');
}

std::string described(const Trial& trial) {
  const std::string called = called_name(trial.site);
  return called == trial.site.function ? described(trial.disturbance) : name_of_disturbance(trial) + " in " + called;
}

std::size_t count_findings(const Exploration& exploration) { return causes_in(exploration.trials).findings.size(); }

Lines explanation_of(const Finding& finding) {
  Lines lines;
  for (const std::string& each : finding.details) lines.push_back("  " + each);
  if (!finding.place.empty()) lines.push_back("  at:     " + finding.place);
  lines.push_back("  id:     " + shell_word(finding.id));
  return lines;
}

void print_report(const Exploration& exploration) {
  const Causes causes = causes_in(exploration.trials);
  print_summary(exploration, causes);
  for (const Cause& each : causes.findings) print_finding(exploration, each);
  print_doubts(causes.doubts);
  print_clean_errors(exploration);
  print_left_out(exploration);
  if (!exploration.unconfirmed.empty()) {
    std::puts("Not confirmed when repeated alone:");
    for (const std::string& each : exploration.unconfirmed) print_safe_line(stdout, "  %s", each.c_str());
    std::puts("");
  }
  if (const std::string line = incompleteness_of(exploration); !line.empty()) std::puts(line.c_str());
}

Json report_as_json(const Exploration& exploration) {
  const Causes causes = causes_in(exploration.trials);
  Json runs = Json::array();
  for (const Trial& trial : exploration.trials)
    runs.push_back({{"disturbance", trial.disturbance}, {"disturbed", trial.disturbed}, {"status", trial.status}});
  return {{"findings", json_of_causes(exploration, causes.findings)},
          {"doubtful", json_of_causes(exploration, causes.doubts)},
          {"runs", runs},
          {"leftOut", exploration.left_out},
          {"unconfirmed", exploration.unconfirmed},
          {"error", exploration.error.empty() ? Json() : Json(exploration.error)}};
}

std::string report_as_junit(const Exploration& exploration) {
  const std::vector<Cause> findings = causes_in(exploration.trials).findings;
  std::string cases;
  std::size_t failures = 0, skipped = 0;
  const auto add = [&](const std::string& disturbance, unsigned long milliseconds, const std::string& content) {
    cases += "  <testcase classname=\"explore\" name=\"" + for_xml(described(disturbance)) + "\" time=\"" +
             std::to_string(static_cast<double>(milliseconds) / 1000) + "\">" + content + "</testcase>\n";
  };
  const auto skip = [&](const std::string& why) {
    ++skipped;
    return "<skipped message=\"" + for_xml(why) + "\"/>";
  };
  for (const Trial& trial : exploration.trials) {
    std::vector<std::string> texts;
    std::string content, explanation;
    for (const Cause& each : findings) {
      if (each.trial != &trial) continue;
      const Finding& found = *each.finding;
      texts.push_back(found.kind + ": " + found.text + (found.place.empty() ? "" : ", at " + found.place));
      for (const std::string& line : explanation_with_output(each)) explanation += for_xml(line) + '\n';
    }
    if (!texts.empty()) {
      ++failures;
      content = "<failure message=\"" + for_xml(joined(texts, "; ")) + "\">" +
                for_xml(repeating_command(exploration, trial)) + "</failure><system-out>" + explanation +
                "</system-out>";
    } else if (!trial.findings.empty()) {
      content = skip("another run has the same findings");
    } else if (!has_happened(trial)) {
      content = skip("not applicable");
    } else if (!trial.doubts.empty()) {
      for (const Finding& each : trial.doubts) texts.push_back("doubtful: " + each.text);
      content = "<system-out>" + for_xml(joined(texts, "; ")) + "</system-out>";
    } else if (trial.status != 0) {
      content = "<system-out>exit status " + std::to_string(trial.status) + "</system-out>";
    }
    add(trial.disturbance, trial.milliseconds, content);
  }
  for (const auto& each : exploration.left_out) add(each, 0, skip(exploration.why_left_out));
  const std::size_t errors = exploration.error.empty() ? 0 : 1;
  if (errors != 0)
    cases += R"(  <testcase classname="explore" name="exploration"><error message=")" + for_xml(exploration.error) +
             "\"/></testcase>\n";
  if (const std::string line = incompleteness_of(exploration); !line.empty())
    cases += "  <system-out>" + for_xml(line) + "</system-out>\n";
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"" + for_xml(exploration.command.front()) +
         "\" tests=\"" + std::to_string(exploration.trials.size() + exploration.left_out.size() + errors) +
         "\" failures=\"" + std::to_string(failures) + "\" errors=\"" + std::to_string(errors) + "\" skipped=\"" +
         std::to_string(skipped) + "\">\n" + cases + "</testsuite>\n";
}

}  // namespace clusctl::explore
