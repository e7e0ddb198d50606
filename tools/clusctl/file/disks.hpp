#pragma once
// Sets where a disk is mounted, for `apply` and the commands for one disk. Errors are thrown.
#include "opened.hpp"

namespace clusctl::file {

// An empty `letter` removes the drive letter.
void set_drive(const Opened& disk, const std::string& letter);
void set_folder(const Opened& volume, const std::string& folder);

}  // namespace clusctl::file
