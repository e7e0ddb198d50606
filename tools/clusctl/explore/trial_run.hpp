#pragma once
// Runs the command once in this process.
#include "command.hpp"
#include "explore/trial.hpp"

namespace clusctl::explore {

enum class Echo { Off, On };

// Does what `explore --only` asks for, in a new state folder. A process can do so once. The command reads the file
// `input` if that exists.
Trial run_trial(const Call& call, const std::string& input, Echo echo);

// With --sandbox, run_trial() gives each trial a new sandbox. This is its other half, in there.
int run_trial_for_outside(const Call& call);

}  // namespace clusctl::explore
