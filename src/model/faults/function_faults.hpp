#pragma once
// Triggers the faults that were injected into an API function, for one call of that function.
#include <string>

#include "faults/conditions.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Triggers the cluster's faults that match `call`, and returns their combined effect. Consumes them in the same
// transaction, so concurrent calls cannot exceed a fault's count.
Result<faults::Effect> meet_function_faults(Context context, const std::string& cluster_id,
                                            const faults::FunctionCall& call);

// Triggers the injected faults that match a CreateCluster call for `cluster_name`, and returns their combined effect.
// Triggers none if the store cannot be read.
Result<faults::Effect> meet_function_faults_of_create(Context context, const std::string& cluster_name,
                                                      const faults::FunctionCall& call);

}  // namespace clus::model
