#pragma once
// On Windows a failed assertion shows a dialog, and then exits with the status 3 like any error. Elsewhere it is a signal.
// A process has one note. It runs on the thread that aborts, and must be removed before the library is unloaded.

namespace clus::api::trace {

// Turns off the dialogs of the loaded C runtimes, and has them call `note`. Null ends that. The program's handlers stay.
void watch_for_abort(void (*note)());

}  // namespace clus::api::trace
