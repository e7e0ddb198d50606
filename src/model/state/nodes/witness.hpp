#pragma once
// The quorum resource, which has the vote of the witness and is online unless stopped. The registry key Quorum names it, with the
// values Resource (id), Path and Type (CLUS_*_QUORUM). Writing there chooses another one, too.
#include <cstdint>
#include <string>
#include <string_view>

#include "model/transaction.hpp"

namespace clus::model {

namespace quorum_type {
inline constexpr std::uint32_t kNodeMajority = 0, kHybrid = 0x400, kLegacy = 0x40'0000;  // CLUS_*_QUORUM
}

namespace quorum_key {
inline constexpr char kPath[] = "Quorum";                                                  // of the key
inline constexpr char kResource[] = "Resource", kDevicePath[] = "Path", kType[] = "Type";  // its values
}  // namespace quorum_key

bool can_be_witness(std::string_view type_name);  // type of a resource
bool has_drive(std::string_view path);            // begins with a drive letter

// Returns the id of the quorum resource; empty if the key names none, or something that cannot be one.
std::string witness_of(Transaction& tx, const std::string& cluster_id);
bool is_witness(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Returns whether a caller has taken the witness offline, by its run-time row. A library up to 0.5.0 wants it again.
bool is_stopped_witness(const Record& row);
void put_stopped_witness(Record& row, bool is_stopped);

// Stores that the witness is to be online. Its group needs a look then.
void want_witness(Transaction& tx, const std::string& cluster_id, const std::string& witness_id);

// Changes the path of a disk witness when the disk gets another drive letter; 0: none.
void follow_drive_letter(Transaction& tx, const std::string& cluster_id, const std::string& disk_id, char letter);

}  // namespace clus::model
