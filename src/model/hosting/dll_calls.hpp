#pragma once
// Passes control codes from an API caller to a resource DLL in another process through the store, and returns the
// replies.
//
// The caller writes each call as a row, and watches that row. The DLL's supervisor process overwrites the row with the
// reply and then erases it, so a killed caller leaves nothing behind. No transaction is open meanwhile, because the DLL
// calls the API.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "failover/place.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kMostCallBytes = 4U << 20U;  // size limit for a control code's input, and for its output

struct DllCall {
  std::string resource_id{};      // empty for a resource type control code
  std::string type{};             // the resource type; post_call() fills it in for a resource
  failover::NodeNumber node = 0;  // the node that runs the call; for a resource, post_call() sets the owner
  std::uint32_t code = 0;
  std::string input{};
  std::uint32_t room = 0;  // size of the caller's output buffer, in bytes
};

struct DllReply {
  bool has_reached_dll = false;
  Error status = Error::None;
  std::string why{};
  std::string output{};
  std::uint32_t needed = 0;  // the output size that the DLL reports, in bytes
};

// Returns whether a resource DLL runs the resource.
Result<bool> is_run_by_dll(Context context, const std::string& cluster_id, const std::string& resource_id);

// Submits a control code to a resource DLL: fills in the call's type and node, and stores it at `key`, below
// prefix_of_dll_calls(). Returns the DeadlockTimeout. Fails with kNoDll or HostNodeNotAvailable if no resource host
// could reply.
Result<Millis> post_call(Context context, const std::string& cluster_id, const std::string& key, DllCall& call);

// Stores the DLL's reply to the call at `key`, and then erases the row. Does nothing if the call is gone.
Status reply_to_call(Context context, const std::string& cluster_id, const std::string& key, const DllReply& reply);
Status erase_call(Context context, const std::string& cluster_id, const std::string& key);

// These decode a row as a call or as a reply. Each returns nothing if the row holds the other kind.
std::optional<DllCall> call_in(const Record& row);
std::optional<DllReply> reply_in(const Record& row);

}  // namespace clus::model
