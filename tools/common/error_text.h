/* Names and texts of all errors that the library returns. tests/docs/words_test.py checks that none is missing. */
#ifndef SAMPLES_ERROR_TEXT_H
#define SAMPLES_ERROR_TEXT_H

#include <stddef.h>

#include "clusapi.h"

/* Of the system's loader; Linux has no such numbers. */
#ifndef ERROR_MOD_NOT_FOUND
#define ERROR_MOD_NOT_FOUND 126L
#endif
#ifndef ERROR_PROC_NOT_FOUND
#define ERROR_PROC_NOT_FOUND 127L
#endif

/* Of real resources. No function returns them, so the public header has no names for them. */
#ifndef ERROR_BAD_EXE_FORMAT
#define ERROR_BAD_EXE_FORMAT 193L
#endif
#ifndef ERROR_SERVICE_REQUEST_TIMEOUT
#define ERROR_SERVICE_REQUEST_TIMEOUT 1053L
#endif
#ifndef ERROR_SERVICE_DISABLED
#define ERROR_SERVICE_DISABLED 1058L
#endif
#ifndef ERROR_SERVICE_DOES_NOT_EXIST
#define ERROR_SERVICE_DOES_NOT_EXIST 1060L
#endif
#ifndef ERROR_SERVICE_NOT_ACTIVE
#define ERROR_SERVICE_NOT_ACTIVE 1062L
#endif
#ifndef ERROR_SERVICE_SPECIFIC_ERROR
#define ERROR_SERVICE_SPECIFIC_ERROR 1066L
#endif
#ifndef ERROR_PROCESS_ABORTED
#define ERROR_PROCESS_ABORTED 1067L
#endif
#ifndef ERROR_SERVICE_DEPENDENCY_FAIL
#define ERROR_SERVICE_DEPENDENCY_FAIL 1068L
#endif
#ifndef DNS_ERROR_RCODE_FORMAT_ERROR
#define DNS_ERROR_RCODE_FORMAT_ERROR 9001L
#endif
#ifndef DNS_ERROR_RCODE_SERVER_FAILURE
#define DNS_ERROR_RCODE_SERVER_FAILURE 9002L
#endif
#ifndef DNS_ERROR_RCODE_NAME_ERROR
#define DNS_ERROR_RCODE_NAME_ERROR 9003L
#endif
#ifndef DNS_ERROR_RCODE_NOT_IMPLEMENTED
#define DNS_ERROR_RCODE_NOT_IMPLEMENTED 9004L
#endif
#ifndef DNS_ERROR_RCODE_REFUSED
#define DNS_ERROR_RCODE_REFUSED 9005L
#endif
#ifndef DNS_ERROR_RCODE_YXDOMAIN
#define DNS_ERROR_RCODE_YXDOMAIN 9006L
#endif
#ifndef DNS_ERROR_RCODE_NXRRSET
#define DNS_ERROR_RCODE_NXRRSET 9008L
#endif
#ifndef DNS_ERROR_RCODE_NOTAUTH
#define DNS_ERROR_RCODE_NOTAUTH 9009L
#endif
#ifndef DNS_ERROR_RCODE_NOTZONE
#define DNS_ERROR_RCODE_NOTZONE 9010L
#endif
#ifndef DNS_ERROR_RCODE_BADSIG
#define DNS_ERROR_RCODE_BADSIG 9016L
#endif
#ifndef DNS_ERROR_RCODE_BADKEY
#define DNS_ERROR_RCODE_BADKEY 9017L
#endif
#ifndef DNS_ERROR_RCODE_BADTIME
#define DNS_ERROR_RCODE_BADTIME 9018L
#endif
#ifndef DNS_ERROR_BAD_PACKET
#define DNS_ERROR_BAD_PACKET 9502L
#endif
#ifndef DNS_ERROR_INVALID_NAME_CHAR
#define DNS_ERROR_INVALID_NAME_CHAR 9560L
#endif

/* Of a control code of disks; the public header does not name it. */
#ifndef ERROR_WRONG_DISK
#define ERROR_WRONG_DISK 34L
#endif

/* The name that the SDK gives a code; null when it is not in the table. */
const char *error_name(DWORD code);

/* Lists the codes of the table, by an index from 0. Returns null after the last. */
const char *error_name_at(size_t index, DWORD *code);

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
