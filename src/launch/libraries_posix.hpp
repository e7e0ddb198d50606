#pragma once
// Makes child programs on Linux load our cluster libraries, through a folder of links that the caller owns and deletes.
// Thread-safe.
#include <filesystem>

#include "launch/children.hpp"

namespace clus::launch {

bool is_under_wsl();

// Adds libclusapi-preload.so to LD_PRELOAD, and prepends `folder` to LD_LIBRARY_PATH. `folder` gets links to just the
// cluster libraries, so that other libraries installed beside them override nothing. A failure adds a warning to
// `setup`.
void offer_libraries(const Installation& installation, const std::filesystem::path& folder, ChildSetup& setup);

// Loads libclusapi-preload.so from `folder` without changing this process, and returns the handle of dlopen().
void* load_hooks(const std::filesystem::path& folder);

}  // namespace clus::launch
