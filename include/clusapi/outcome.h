/* What will come of a change that goes on after its call, and what has happened to a group or a resource. Of this library
 * alone: the real clusapi.dll has no such functions, so a program that is to run with both finds them by name
 * (GetProcAddress, dlsym) and does without them where they are missing. */
#ifndef CLUSAPI_OUTCOME_H
#define CLUSAPI_OUTCOME_H

#include "types.h"

#define CLUSAPI_GOAL_SETTLED 0 /* nothing of the group is pending, moving or about to be restarted */
#define CLUSAPI_GOAL_ONLINE 1  /* its state is online; a group without resources counts as online */
#define CLUSAPI_GOAL_OFFLINE 2 /* its state is offline; of a group: that of each resource but the witness */
#define CLUSAPI_GOAL_MOVED 3   /* the last move through this handle has left the group settled on another node */
#define CLUSAPI_GOAL_DRAINED 4 /* the drained node owns no group, and none that left it has failed to start */

#define CLUSAPI_EXPLAIN_WAIT 0         /* why it is not yet, or will not be, as the last command wanted it */
#define CLUSAPI_EXPLAIN_LAST_FAILURE 1 /* of a group: the latest failure of its resources */
#define CLUSAPI_EXPLAIN_LAST_MOVE 2    /* of a resource: the last move of its group */
#define CLUSAPI_EXPLAIN_REAL 3         /* of a cluster or a resource: machines really run it; it is not simulated */

#if defined(__cplusplus)
extern "C" {
#endif

#if !defined(_WIN32)
#pragma GCC visibility push(default)
#endif

/* Tells whether a group or a resource has reached a goal, is on its way there, or will not get there until somebody acts. It
 * does not block and changes nothing: after ERROR_IO_PENDING from a call, ask until the answer is another one. Restarts and
 * failovers that the policy allows, start delays and joining nodes are waited for; RetryPeriodOnFailure is not.
 *   hObject  an HGROUP or an HRESOURCE; for _MOVED an HGROUP; for _DRAINED an HNODE. The right to read is enough.
 *   dwGoal   CLUSAPI_GOAL_*.
 * Returns ERROR_SUCCESS (reached), ERROR_IO_PENDING (997: it goes on by itself), or what keeps it: ERROR_RESOURCE_FAILED (5038:
 * no restart is left, a stop has failed, or a resource could not be terminated, which alone ends _SETTLED so),
 * ERROR_CLUSTER_RESOURCE_PROVIDER_FAILED (5942: the same of a resource or group that it needs), ERROR_DEPENDENCY_NOT_FOUND (5002:
 * a resource lacks what its type cannot do without), ERROR_RESOURCE_NOT_ONLINE (5004: nobody has asked for it, or for something
 * that it needs; or Priority 0 holds its group), ERROR_RESOURCE_ONLINE (5019: for _OFFLINE, it is wanted online),
 * ERROR_NODE_CANT_HOST_RESOURCE (5071: possible owners or affinity rules), ERROR_SHARING_PAUSED (70),
 * ERROR_HOST_NODE_NOT_AVAILABLE (5005). A move or drain can also end with ERROR_CLUSTER_RESOURCE_LOCKED_STATUS (5960), the error
 * of a live migration, or ERROR_CLUSTER_NODE_NOT_PAUSED (5058: there is no drain).
 * For each of these, ClusapiGetErrorCause names the object, the node, the reason and the
 * remedy. The call itself fails with ERROR_INVALID_PARAMETER (unknown goal), ERROR_INVALID_HANDLE, ERROR_GROUP_NOT_AVAILABLE or
 * ERROR_RESOURCE_NOT_AVAILABLE (it was deleted), or RPC_S_SERVER_UNAVAILABLE. */
DWORD WINAPI ClusapiGetOutcome(HANDLE hObject, DWORD dwGoal);
typedef DWORD(WINAPI* PCLUSAPI_GET_OUTCOME)(HANDLE hObject, DWORD dwGoal);

/* Tells what a group or a resource waits for, or its last failure or move with the reason: one line of whole sentences. It is
 * for people, and its wording may change.
 *   hObject    an HGROUP or an HRESOURCE; for _REAL an HCLUSTER or an HRESOURCE. The right to read is enough.
 *   dwTopic    CLUSAPI_EXPLAIN_*.
 *   lpftTime   receives when it happened, in UTC; for _WAIT and _REAL the present time. May be null.
 *   lpszText   receives UTF-16 text with its terminator; null: only the length is stored.
 *   lpcchText  characters. In: capacity with the terminator. Out: length without it.
 * Returns ERROR_SUCCESS; ERROR_MORE_DATA: length stored, buffer and time unchanged; ERROR_NOT_FOUND: it waits for nothing, or has
 * never failed or moved, or is simulated; ERROR_INVALID_PARAMETER (unknown topic, _REAL of a group, null count),
 * ERROR_INVALID_HANDLE, ERROR_GROUP_NOT_AVAILABLE or ERROR_RESOURCE_NOT_AVAILABLE (it was deleted),
 * RPC_S_SERVER_UNAVAILABLE. */
DWORD WINAPI ClusapiGetExplanation(HANDLE hObject, DWORD dwTopic, PFILETIME lpftTime, LPWSTR lpszText,
                                   LPDWORD lpcchText);
typedef DWORD(WINAPI* PCLUSAPI_GET_EXPLANATION)(HANDLE hObject, DWORD dwTopic, PFILETIME lpftTime, LPWSTR lpszText,
                                                LPDWORD lpcchText);

#if !defined(_WIN32)
#pragma GCC visibility pop
#endif

#if defined(__cplusplus)
}
#endif

#endif /* CLUSAPI_OUTCOME_H */
