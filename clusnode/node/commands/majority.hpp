#pragma once
// What a command does before and after it stops a voter.
#include "node/host/files.hpp"

namespace clus::node {

// Warns if the other machines would have no majority without this one. At a terminal it then asks, unless that
// `is_confirmed`, and throws a Refusal if the answer is no. Scripts go on.
void confirm_loss_of_majority(const Files& files, bool is_confirmed);

// Tells real clusters that the voter of this machine has stopped. The keeper would take seconds to find that out, in
// which they would promise to survive the next loss.
void report_stopped_voter(const Files& files);

}  // namespace clus::node
