#pragma once
#include <cstddef>
#include <string_view>
#include <vector>

namespace clus::config {

// What it costs to swap two neighbouring letters.
enum class Swap { OneEdit, TwoEdits };

// Returns how many letters have to be added, dropped, replaced or swapped to turn one word into the other.
std::size_t edit_distance(std::string_view from, std::string_view to, Swap swap);

// The known word that somebody meant who has written another one: a typo, another case, a part of it. Empty: none is near.
std::string_view nearest(std::string_view written, const std::vector<std::string_view>& known);

}  // namespace clus::config
