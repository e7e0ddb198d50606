#pragma once
// The processes of a campaign. Each returns the exit code of its process and prints what is wrong.
#include <cstdint>
#include <string>

#include "place.hpp"

namespace clus::campaign {

// Changes items, forks, reads the files of the state folder, closes and opens the cluster, all at random. It also looks
// whether its items are as its record says, which somebody who was killed may have left to it.
int write_at_random(const Place& place, const std::string& name, std::uint64_t seed);

// Compares the state with all records. Nobody else uses it.
int check(const Place& place);

}  // namespace clus::campaign
