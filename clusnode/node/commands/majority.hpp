#pragma once
// Warns before an etcd voter is stopped, and records afterwards that it is down.
#include "node/host/files.hpp"

namespace clus::node {

// Warns if stopping this machine would cost the site its majority. At a terminal, and unless `is_confirmed`, then asks
// for confirmation and throws a Refusal if it is declined.
void confirm_loss_of_majority(const Files& files, bool is_confirmed);

// Records at once that this machine's etcd voter is down. Otherwise real clusters would report for several seconds that
// they can survive another failure.
void report_stopped_voter(const Files& files);

}  // namespace clus::node
