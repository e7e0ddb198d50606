#pragma once
// Validates private properties against the per-type rules in standard_types.cpp. AddressResources validates the IP
// address types.
#include <optional>
#include <string>

#include "base/strict.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// The name of the operation in strict mode's message "Windows would fail <operation>".
inline constexpr char kSettingPrivateProperties[] = "a change of private properties";

// Returns why Windows would refuse a change of a resource's private properties, if it would. `resource` is the
// resource's registry key. Unchanged values need not be well-formed.
std::optional<Violation> violation_of_change(Transaction& tx, const std::string& cluster_id, const Record& resource,
                                             const Record& before, const Record& after);

// Returns why the resource would fail to come online on Windows.
std::optional<Violation> violation_of_start(Transaction& tx, const std::string& cluster_id,
                                            const std::string& resource_id, const std::string& type);

}  // namespace clus::model
