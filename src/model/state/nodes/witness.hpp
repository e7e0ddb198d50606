#pragma once
// The witness, or quorum resource, which is kept online unless a caller stops it. The registry key Quorum selects the
// witness with the values Resource (id), Path and Type (CLUS_*_QUORUM). A direct write to that key also changes the
// witness.
#include <cstdint>
#include <string>
#include <string_view>

#include "model/ground/transaction.hpp"

namespace clus::model {

namespace quorum_type {
// The quorum types CLUS_NODE_MAJORITY_QUORUM, CLUS_HYBRID_QUORUM and CLUS_LEGACY_QUORUM (disk only).
inline constexpr std::uint32_t kNodeMajority = 0, kHybrid = 0x400, kLegacy = 0x40'0000;
}  // namespace quorum_type

// The path of the registry key that selects the witness, and the names of its values.
namespace quorum_key {
inline constexpr char kPath[] = "Quorum";
inline constexpr char kResource[] = "Resource", kDevicePath[] = "Path", kType[] = "Type";
}  // namespace quorum_key

bool can_be_witness(std::string_view type_name);  // whether resources of this type are quorum-capable
bool has_drive(std::string_view path);            // whether the path begins with a drive letter

// Returns the id of the quorum resource. Returns an empty string if the cluster has no witness, or the configured
// resource cannot be one.
std::string witness_of(Transaction& tx, const std::string& cluster_id);
bool is_witness(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Returns whether the witness was taken offline on request, given its run-time row. The stored flag is stale if the
// witness is wanted online.
bool is_stopped_witness(const Record& row);
void put_stopped_witness(Record& row, bool is_stopped);

// Sets the desired and persistent state of the witness to online. The caller must then re-evaluate the witness's group.
void want_witness(Transaction& tx, const std::string& cluster_id, const std::string& witness_id);

// Updates the quorum path after a disk got a new drive letter, if that disk is the witness. `letter` is 0 if the letter
// was removed.
void follow_drive_letter(Transaction& tx, const std::string& cluster_id, const std::string& disk_id, char letter);

}  // namespace clus::model
