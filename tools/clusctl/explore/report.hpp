#pragma once
// What an exploration has found, for people and for build servers.
#include <string>
#include <vector>

#include "explore/trial.hpp"

namespace clusctl::explore {

struct Exploration {
  std::vector<Trial> trials;          // the undisturbed one first
  std::vector<std::string> left_out;  // disturbances
  std::string why_left_out;           // the end of a sentence
  bool is_broken_off = false;         // not by the budget
  std::vector<std::string> options;   // with which each trial has run, but for --only
  std::vector<std::string> command;
  bool has_input = false;
  Lines unconfirmed;  // findings that did not repeat
};

// Returns a text of --only in words.
std::string described(const std::string& disturbance);

// The same, but with the cmdlet or the request of WMI in place of a function behind it.
std::string described(const Trial& trial);

// Findings with one cause count once.
std::size_t count_findings(const Exploration& exploration);

// Returns the indented lines that follow the first one of a finding.
Lines explanation_of(const Finding& finding);

void print_report(const Exploration& exploration);
Json report_as_json(const Exploration& exploration);
std::string report_as_junit(const Exploration& exploration);

}  // namespace clusctl::explore
