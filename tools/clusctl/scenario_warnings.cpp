#include "scenario_warnings.hpp"

#include <cstdio>
#include <cstdlib>
#include <functional>
#include <string>

#include "library_config.hpp"
#include "messages.hpp"
#include "process.hpp"
#include "session.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

// A run tells the commands that it starts which scenario it judges. They would warn of what a later command creates.
constexpr char kJudgedScenario[] = "CLUSCTL_JUDGED_SCENARIO";

// Returns a short text that stands for the names of the scenario; empty: it has none.
std::string mark_of_scenario() {
  const auto config = library_config();
  if (!config || config->scenario.mentions.empty()) return {};
  std::string names;
  for (const auto& mention : config->scenario.mentions) names += mention.name + '\n';
  return std::to_string(std::hash<std::string>()(names));
}

}  // namespace

ScenarioWarnings::ScenarioWarnings(Of of) {
  const std::string mark = mark_of_scenario();
  if (mark.empty()) return;
  if (of == Of::Run) {
    set_variable(kJudgedScenario, mark.c_str());
    since_ = 1;  // the revision of an empty store
    return;
  }
  if (const char* const judged = std::getenv(kJudgedScenario); judged && judged == mark) return;
  try {
    since_ = Session().request("scenario begin").at("since");
  } catch (const Failure&) {  // the command meets the same error, and tells it
  }
}

ScenarioWarnings::~ScenarioWarnings() {
  if (since_ == 0) return;
  try {
    const Json lines = Session().request("scenario check", {}, {{"since", since_}});
    for (const Json& line : lines) warn(line.get<std::string>(), "scenario");
  } catch (...) {  // a warning does not change the result of the command
  }
}

}  // namespace clusctl
