/* Names and texts of all errors that the library returns. tests/docs/words_test.py checks that none is missing. */
#ifndef SAMPLES_ERROR_TEXT_H
#define SAMPLES_ERROR_TEXT_H

#include <stddef.h>

#include "clusapi.h"
#include "code_names.h"
#include "further_codes.h"

/* What it means that a call ended with it, to be freed; on Windows the system is asked about codes that are not in the
 * table. */
char *error_meaning(DWORD code);

/* Finds a function that the system's own clusapi.dll does not have, in the library with which the program is linked. Returns
 * null if it is missing. The caller casts it to its type. */
typedef void (*AnyFunction)(void);
AnyFunction find_own_function(const char *name);

/* Why the last failing call of this thread has failed, to be freed; null when that is not known. `function` is
 * ClusapiGetErrorCause; null: that of the library with which the program is linked, if it has one. */
char *error_cause(PCLUSAPI_GET_ERROR_CAUSE function);

/* Name, number and text in one line, to be freed: the cause of an error, or what it means where the cause is null. */
char *describe_cause(DWORD code, const char *cause);

/* The same of the call that has just failed in the library with which the program is linked. */
char *describe_error(DWORD code);

/* The same of the status of a node or a resource that a call tells of. */
char *describe_status(DWORD code);

#endif /* SAMPLES_ERROR_TEXT_H */
