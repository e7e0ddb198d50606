#pragma once
// Implements MI_Session. The namespace is not known until an operation starts, so each session wraps a session of the
// system's MI, if there is one, and routes every operation separately.
//
// Closing the session also closes the system's session. A session holds no cluster handle and never changes, so several
// threads may start operations at once.
#include "wmi/mi/element.hpp"

namespace clus::wmi::mi {

// Creates an MI_Session for `host`. Operations that are not simulated are forwarded to `system`, a session of Windows'
// own MI, unless `system.ft` is null.
Session wrap_session(const Application& application, const Session& system, Text host);

extern const SessionFT kSessionTable;

}  // namespace clus::wmi::mi
