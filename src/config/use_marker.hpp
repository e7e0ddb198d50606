#pragma once
// Lets `clusctl run` find out whether its command opened the state folder. clusctl creates a marker there, which the
// library removes on opening. The marker is a folder, because a virus scanner could hold a file open.
#include <string>

namespace clus::config {

inline constexpr char kUnusedMarker[] = ".clusctl-unused";

void remove_unused_marker(const std::string& state_dir);

}  // namespace clus::config
