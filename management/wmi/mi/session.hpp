#pragma once
// MI_Session. The namespace arrives with each operation, so ours wraps that of the system, if there is one.
//
// The client owns the session, and closing it also closes the system's. It holds no handle of the cluster and never
// changes, so several threads may start operations at once.
#include "wmi/mi/element.hpp"

namespace clus::wmi::mi {

// `system` has no table where there is none.
Session wrap_session(const Application& application, const Session& system, Text host);

extern const SessionFT kSessionTable;

}  // namespace clus::wmi::mi
