#pragma once
// For functions that are exported and that no header declares.

#if defined(_WIN32)
#define CLUS_EXPORTED extern "C"
#else
#define CLUS_EXPORTED extern "C" __attribute__((visibility("default")))
#endif
