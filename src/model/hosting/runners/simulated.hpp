#pragma once
// The runner of simulated resources. It has no process: it settles what an order brings when it takes the order, by the
// faults of the cluster, the configuration that the group keeps, and the addresses that are free.
#include "model/hosting/runners/runner.hpp"

namespace clus::model {

std::unique_ptr<Runner> make_simulated_runner(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
