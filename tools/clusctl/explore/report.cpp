#include "explore/report.hpp"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <map>

#include "config/exploration.hpp"
#include "text.hpp"

namespace clusctl::explore {
namespace {

// A finding with the first trial that has it.
struct Merged {
  const Finding* finding;
  const Trial* trial;
  std::size_t runs;
};

std::string function_of(const Trial& trial) { return trial.disturbance.substr(0, trial.disturbance.find(':')); }

// The text of a handle's finding names a function. The others differ by the function that was disturbed.
std::vector<Merged> merged_findings(const Exploration& exploration) {
  std::vector<Merged> all;
  std::map<std::string, std::size_t> places;
  for (const Trial& trial : exploration.trials) {
    for (const Finding& finding : trial.findings) {
      const bool is_of_handle = finding.kind == "leak" || finding.kind == "use-after-close";
      const auto [place, is_new] = places.emplace(finding.text + (is_of_handle ? "" : function_of(trial)), all.size());
      if (is_new) all.push_back({&finding, &trial, 0});
      ++all[place->second].runs;
    }
  }
  return all;
}

std::string shell_word(const std::string& word) {
  const bool is_plain = !word.empty() && std::all_of(word.begin(), word.end(), [](unsigned char letter) {
    return std::isalnum(letter) != 0 || std::string_view("-_./:").find(static_cast<char>(letter)) != std::string::npos;
  });
  return is_plain ? word : for_shell(word);
}

std::string repeating_command(const Exploration& exploration, const Trial& trial) {
  std::string line = "clusctl explore --only " + shell_word(trial.disturbance);
  for (const auto& word : exploration.options) line += ' ' + shell_word(word);
  line += " --";
  for (const auto& word : exploration.command) line += ' ' + shell_word(word);
  return line;
}

bool has_happened(const Trial& trial) { return trial.disturbed || trial.disturbance == kUndisturbed; }

bool is_clean_error(const Exploration& exploration, const Trial& trial) {
  return trial.disturbed && trial.findings.empty() && trial.status != 0 &&
         trial.status != exploration.trials.front().status;
}

void print_clean_errors(const Exploration& exploration) {
  std::map<std::pair<std::string, int>, std::vector<std::string>> names;  // of disturbances, by function and status
  for (const Trial& trial : exploration.trials) {
    const auto disturbance = clus::config::Disturbance::from_text(trial.disturbance);
    if (!disturbance || !is_clean_error(exploration, trial)) continue;
    auto& known = names[{disturbance->function, trial.status}];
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

std::string for_xml(const std::string& text) {
  std::string escaped;
  for (const char letter : one_line(text)) {
    const bool is_markup = std::string_view("<>&\"").find(letter) != std::string_view::npos;
    escaped += is_markup ? "&#" + std::to_string(letter) + ';' : std::string(1, letter);
  }
  return escaped;
}

}  // namespace

std::string described(const std::string& disturbance) {
  const auto read = clus::config::Disturbance::from_text(disturbance);
  if (!read) return "no disturbance";
  return read->name + " at call " + std::to_string(read->number) + " of " + read->function +
         (read->object.empty() ? "" : " for \"" + read->object + '"');
}

std::size_t count_findings(const Exploration& exploration) { return merged_findings(exploration).size(); }

void print_report(const Exploration& exploration) {
  print_clean_errors(exploration);
  print_left_out(exploration);
  const std::vector<Merged> findings = merged_findings(exploration);
  for (const Merged& each : findings) {
    const std::string runs = each.runs > 1 ? " (" + std::to_string(each.runs) + " runs)" : "";
    print_safe_line(stdout, "%s: %s%s", each.finding->kind.c_str(), each.finding->text.c_str(), runs.c_str());
    print_safe_line(stdout, "  after:  %s", described(each.trial->disturbance).c_str());
    print_safe_line(stdout, "  repeat: %s", repeating_command(exploration, *each.trial).c_str());
    std::puts("");
  }
  const auto& trials = exploration.trials;
  const auto missed =
      std::count_if(trials.begin(), trials.end(), [](const Trial& each) { return !has_happened(each); });
  std::printf("Findings: %s. Runs: %s. Not applicable: %s. Skipped: %s.\n", std::to_string(findings.size()).c_str(),
              std::to_string(trials.size()).c_str(), std::to_string(missed).c_str(),
              std::to_string(exploration.left_out.size()).c_str());
}

Json report_as_json(const Exploration& exploration) {
  Json findings = Json::array(), runs = Json::array();
  for (const Merged& each : merged_findings(exploration))
    findings.push_back({{"kind", each.finding->kind},
                        {"text", each.finding->text},
                        {"disturbance", each.trial->disturbance},
                        {"runs", each.runs},
                        {"repeat", repeating_command(exploration, *each.trial)}});
  for (const Trial& trial : exploration.trials)
    runs.push_back({{"disturbance", trial.disturbance}, {"disturbed", trial.disturbed}, {"status", trial.status}});
  return {{"findings", findings}, {"runs", runs}, {"leftOut", exploration.left_out}};
}

// A run is a test case. Only the first run with a finding fails.
std::string report_as_junit(const Exploration& exploration) {
  const std::vector<Merged> findings = merged_findings(exploration);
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
    for (const Merged& each : findings)
      if (each.trial == &trial) texts.push_back(each.finding->kind + ": " + each.finding->text);
    std::string content;
    if (!texts.empty()) {
      ++failures;
      content = "<failure message=\"" + for_xml(joined(texts, "; ")) + "\">" +
                for_xml(repeating_command(exploration, trial)) + "</failure>";
    } else if (!trial.findings.empty()) {
      content = skip("an earlier run has the same findings");
    } else if (!has_happened(trial)) {
      content = skip("not applicable");
    } else if (trial.status != 0) {
      content = "<system-out>exit status " + std::to_string(trial.status) + "</system-out>";
    }
    add(trial.disturbance, trial.milliseconds, content);
  }
  for (const auto& each : exploration.left_out) add(each, 0, skip(exploration.why_left_out));
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"" + for_xml(exploration.command.front()) +
         "\" tests=\"" + std::to_string(exploration.trials.size() + exploration.left_out.size()) + "\" failures=\"" +
         std::to_string(failures) + "\" skipped=\"" + std::to_string(skipped) + "\">\n" + cases + "</testsuite>\n";
}

}  // namespace clusctl::explore
