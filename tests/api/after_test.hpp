#pragma once
// The checks that follow every test of the API and of resutils.
#include <filesystem>

namespace clus::test {

// Fails the current test if the process has an open handle, if a registry in the configured state folder is
// inconsistent, or if a file in that folder stays open. Closes the open handles, so that the next test gets its own
// state folder.
void check_after_test(const std::filesystem::path& state_folder);

}  // namespace clus::test
