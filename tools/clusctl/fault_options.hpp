#pragma once
// The options of `fault add`, and the words that they take.
#include <cstdint>
#include <string>
#include <vector>

#include "command.hpp"

namespace clus::faults {
struct Fault;
}

namespace clusctl {

std::vector<Option> fault_options();

// Returns the fault that the options ask for. Throws WrongUsage for words that it cannot read; whether they make sense
// together is for the library to say.
clus::faults::Fault fault_asked_for(const Call& call);

// Returns the number of a fault. Throws WrongUsage if the word is none.
std::uint32_t fault_number_in(const Call& call, const std::string& word);

}  // namespace clusctl
