#pragma once
// What a unit gets beside its own settings while the cluster has it.
#include <filesystem>
#include <string>

namespace clus::runner::processes {

std::filesystem::path drop_in_of(const std::string& unit);

// `guard` is the name of the guard's units without their suffixes. Throws a Failure.
std::string drop_in_text(const std::string& guard, const std::string& parameters);

void remove_drop_in(const std::string& unit);

// Replaces a file as a whole, and makes its folder. Throws a Failure.
void put_file(const std::filesystem::path& file, const std::string& text);

}  // namespace clus::runner::processes
