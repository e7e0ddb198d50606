#pragma once
// Advisories about options that a command accepts, but that have no effect in this call.
#include <string>

#include "command.hpp"

namespace clusctl {

// Advises of an option if the call has it. `why` follows the word "because".
void advise_if_given(const Call& call, const std::string& option, const std::string& why);

// Applies the rules that hold for all commands: only the last value of an option counts, and a timeout needs a wait.
void advise_of_unused_options(const Call& call);

}  // namespace clusctl
