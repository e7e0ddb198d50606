#pragma once
// What is to come along with a resource from node to node: keys of the registry of its nodes, and containers of cryptographic keys. The
// lists stand in the keys RegSync and CryptoSync below that of the resource, a numbered value for each. Virtual nodes have
// neither registry nor containers: nothing is copied.
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

enum class Checkpoint { Registry, Crypto };

// In the order in which they were added. ResourceNotFound, here and below.
Result<std::vector<std::string>> list_checkpoints(Context context, const std::string& cluster_id, const std::string& resource_id,
                                                  Checkpoint kind);

// AlreadyExists: it is there, in any case. BadPathname: a path of the registry that begins or ends with a backslash or has two in a
// row; InvalidParameter: it is not "<number of a provider's type>\<provider, or nothing>\<container>".
Status add_checkpoint(Context context, const std::string& cluster_id, const std::string& resource_id, Checkpoint kind,
                      const std::string& what);

// FileNotFound
Status remove_checkpoint(Context context, const std::string& cluster_id, const std::string& resource_id, Checkpoint kind,
                         const std::string& what);

}  // namespace clus::model
