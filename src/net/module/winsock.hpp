#pragma once
// Starts Winsock explicitly. Starting or stopping Winsock while a DLL loads or unloads can hang on the loader lock.

namespace clus::net {

// Starts Winsock for the rest of the process's lifetime. Returns 0 or a Winsock error code.
#if defined(_WIN32)
int start_sockets() noexcept;
#else
inline int start_sockets() noexcept { return 0; }
#endif

}  // namespace clus::net
