#pragma once
// Finds the files that the system executes for a program, and checks that only root can change them.
#include <filesystem>
#include <optional>
#include <string>

#include "runner/permissions/ownership.hpp"

namespace clus::runner {

// Returns the path of a program. A name without a slash is searched in the PATH that resources get. Other relative
// names start at `directory`.
std::optional<std::filesystem::path> find_program(const std::string& name, const std::filesystem::path& directory);

// Checks that only root can change the program and its interpreters: the program after "#!", the program that env then
// finds, and a binary's loader. `directory` is the program's working directory.
std::optional<PathFlaw> flaw_of_program(const std::filesystem::path& program, const std::filesystem::path& directory);

}  // namespace clus::runner
