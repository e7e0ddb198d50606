#pragma once
// The checks and notifications around stopping an etcd voter.
#include "node/host/files.hpp"

namespace clus::node {

// Warns if stopping this machine would cost the site its majority. At a terminal, and unless `is_confirmed`, then asks
// for confirmation and throws a Refusal if it is declined.
void confirm_loss_of_majority(const Files& files, bool is_confirmed);

// Marks this machine's stopped voter as down for real clusters. Otherwise they would claim for several seconds that
// they can survive another failure.
void report_stopped_voter(const Files& files);

}  // namespace clus::node
