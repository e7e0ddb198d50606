#pragma once
// Winsock must not be started or ended while a library is loaded or unloaded: under the loader's lock both can hang.

namespace clus::net {

// Starts Winsock for the rest of the process. Returns 0, or its error.
#if defined(_WIN32)
int start_sockets() noexcept;
#else
inline int start_sockets() noexcept { return 0; }
#endif

}  // namespace clus::net
