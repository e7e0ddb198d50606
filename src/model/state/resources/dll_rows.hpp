#pragma once
// What the store says of resource types that a resource DLL runs. It names no file. docs/guides/resource-dlls.md
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.hpp"
#include "base/error.hpp"
#include "model/keys.hpp"
#include "model/record.hpp"

namespace clus::model {

// The kind of runner that their resources have in a state folder. In a real cluster they have kMachineRunner.
inline constexpr char kDllRunner[] = "dll";

// Values of the row of a cluster, which every call reads anyway.
inline constexpr char kDllTypes[] = "DllTypes";
inline constexpr char kSupervisor[] = "Supervisor";          // the id that the process holds which runs the hosts
inline constexpr char kUnclaimedTypes[] = "UnclaimedTypes";  // registered by a supervisor, and by no program yet

// The row that gives kDllTypes and kSupervisor to clusters which get such a type later.
inline constexpr char kOfferedDlls[] = "dlls";

inline constexpr Error kNoDll = from_win32(5079);  // ERROR_CLUSTER_RESTYPE_NOT_SUPPORTED

// A host has the timers of its resources, and can say why one has run out. So stored deadlines come this much later.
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
