#pragma once
// Lets `clusctl run` find out whether its command opened the state folder: it creates an empty subfolder, which the
// next program that opens the state folder removes. Unlike a file, it is not held open by virus scanners.
#include <string>

namespace clus::config {

inline constexpr char kUnusedMarker[] = ".clusctl-unused";

void remove_unused_marker(const std::string& state_dir);

}  // namespace clus::config
