#pragma once
// The checks that follow every test of the API and of resutils.

namespace clus::test {

// Fails the current test if the process has an open handle, or if a registry in the configured state folder is
// inconsistent. Closes the open handles, so that the next test gets its own state folder.
void check_after_test();

}  // namespace clus::test
