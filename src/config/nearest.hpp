#pragma once
#include <cstddef>
#include <string_view>
#include <vector>

namespace clus::config {

// Returns how many letters have to be added, dropped, replaced or swapped to turn one word into the other.
std::size_t edit_distance(std::string_view from, std::string_view to);

// Returns the known word closest to `written`, for a "did you mean" hint. Allows typos, differences in case, and
// prefixes. Returns an empty string if no word is close, or several are equally close.
std::string_view nearest(std::string_view written, const std::vector<std::string_view>& known);

}  // namespace clus::config
