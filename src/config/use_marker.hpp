#pragma once
// Lets `clusctl run` find out whether its command opened the state folder. clusctl creates an empty marker folder
// there, and the library removes the marker on opening. A marker file could be held open by virus scanners.
#include <string>

namespace clus::config {

inline constexpr char kUnusedMarker[] = ".clusctl-unused";

void remove_unused_marker(const std::string& state_dir);

}  // namespace clus::config
