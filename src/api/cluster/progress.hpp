#pragma once
// What goes on in a setup call, told to the callback of its caller.
#include "clusapi.h"
#include "setup/call.hpp"

namespace clus::api {

// Returns the receiver of a setup call's reports. Empty if neither a callback nor `clusctl explore` wants the reports.
// A callback that returns FALSE only gets an advisory, because nothing documents what that result means.
setup::Progress progress_to(PCLUSTER_SETUP_PROGRESS_CALLBACK callback, PVOID argument);

}  // namespace clus::api
