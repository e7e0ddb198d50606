#pragma once
// The stored state of resource types that a resource DLL implements. Nothing in the store selects which DLL file is
// loaded. See docs/guides/resource-dlls.md.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.hpp"
#include "base/error.hpp"
#include "model/catalog/record.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {

// Marks a resource of a simulated cluster as run by a resource DLL. Real clusters use kMachineRunner instead.
inline constexpr char kDllRunner[] = "dll";

// Lists the resource types that resource DLLs implement. Stored in the cluster's row, which every call reads anyway.
inline constexpr char kDllTypes[] = "DllTypes";
// Value in a cluster's row, holding the id of the supervisor, the process that manages the resource DLL hosts.
inline constexpr char kSupervisor[] = "Supervisor";
// Value in a cluster's row: the resource types that were created automatically for a hosted DLL, and that no program
// has registered explicitly yet.
inline constexpr char kUnclaimedTypes[] = "UnclaimedTypes";

// Store key of the row that lists the resource types whose DLLs are being hosted, and the process that manages the
// hosts. A cluster that registers one of these types later uses the hosted DLL.
inline constexpr char kOfferedDlls[] = "dlls";

inline constexpr Error kNoDll = from_win32(5079);  // ERROR_CLUSTER_RESTYPE_NOT_SUPPORTED

// Extra time added to the stored deadlines of a simulated cluster's DLL resources, so that the resource host's own
// timer expires first and the host can report the reason.
inline constexpr Millis kHostLead_ms = 10'000;

inline bool is_among(const std::vector<std::string>& types, std::string_view type) {
  return std::any_of(types.begin(), types.end(), [&](const std::string& each) { return same_name(each, type); });
}

inline std::string prefix_of_dll_calls(std::string_view cluster_id) {
  return keys::all_of_cluster(cluster_id) + "call/";
}

inline std::string why_without_dll(const std::string& type) {
  return "A resource DLL runs the type \"" + type +
         "\", and no resource host is running. \"clusctl dll host\" starts one, and " +
         "\"clusctl dll forget\" lets the cluster simulate the type again.";
}

}  // namespace clus::model
