#pragma once
// The Linux part of prepare_children(). The caller owns the folder of links, and deletes it. Threads: any.
#include <filesystem>

#include "launch/children.hpp"

namespace clus::launch {

bool is_under_wsl();

// Adds libclusapi-preload.so to LD_PRELOAD, and puts the cluster libraries first in LD_LIBRARY_PATH. That names a new
// folder with links to them, so that other libraries beside them replace nothing. A failure is a warning.
void offer_libraries(const Installation& installation, const std::filesystem::path& folder, ChildSetup& setup);

}  // namespace clus::launch
