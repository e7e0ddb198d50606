/* The version string that executables print. No library links it, so a new Git commit relinks no library. */
#ifndef CLUS_PROGRAM_VERSION_H
#define CLUS_PROGRAM_VERSION_H

#ifdef __cplusplus
extern "C" {
#endif

/* Returns the version and the commit, as in "1.2.3 (0123456789ab)", or only the version if the commit is unknown. */
const char* clus_version_text(void);

#ifdef __cplusplus
}
#endif

#endif
