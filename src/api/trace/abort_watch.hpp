#pragma once
// Detects failed assertions on Windows, where they show a dialog and then exit with status 3 like an ordinary error. A
// process has one callback, which runs on the aborting thread and must be removed before the library is unloaded.

namespace clus::api::trace {

// Makes the loaded C runtimes call `note` on abort instead of showing a dialog. Pass null to remove the callback. The
// program's own SIGABRT handler is left in place.
void watch_for_abort(void (*note)());

}  // namespace clus::api::trace
