#pragma once
// What goes on in a setup call, told to the callback of its caller.
#include "clusapi.h"
#include "setup/call.hpp"

namespace clus::api {

// Nothing for no callback. Its result is ignored, as nothing documents what it would mean.
setup::Progress progress_to(PCLUSTER_SETUP_PROGRESS_CALLBACK callback, PVOID argument);

}  // namespace clus::api
