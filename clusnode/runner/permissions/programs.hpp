#pragma once
// Which files the system runs for a program, and whether anybody but root can change one of them.
#include <filesystem>
#include <optional>
#include <string>

#include "runner/permissions/ownership.hpp"

namespace clus::runner {

// Searches for a bare name in the PATH that resources get. Any other name starts at `directory`.
std::optional<std::filesystem::path> find_program(const std::string& name, const std::filesystem::path& directory);

// Looks at the program and at each of its interpreters: the one after "#!", the one that env then finds, and the loader
// of a binary. `directory` is where it will run.
std::optional<PathFlaw> flaw_of_program(const std::filesystem::path& program, const std::filesystem::path& directory);

}  // namespace clus::runner
