#include "error_text.h"

#include <stdlib.h>
#include <string.h>

#include "text.h"

#if !defined(_WIN32)
#include <dlfcn.h>
#endif

typedef struct ErrorText {
  DWORD code;
  const char *name;
  const char *meaning;
  const char *of_call; /* what it is about when a call of the library ends with it; null: the same */
} ErrorText;

#define KNOWN(code, meaning) {(DWORD)(code), #code, meaning, NULL}
#define OF_CALL(code, meaning, of_call) {(DWORD)(code), #code, meaning, of_call}

static const ErrorText known[] = {
    KNOWN(ERROR_SUCCESS, "Done."),
    OF_CALL(ERROR_PATH_NOT_FOUND, "A path was not found.",
            "A path is relative, and the current folder has been deleted."),
    OF_CALL(ERROR_FILE_NOT_FOUND, "Something was not found.", "There is no such key or value."),
    KNOWN(ERROR_ACCESS_DENIED, "Access is denied."),
    OF_CALL(ERROR_INVALID_HANDLE, "A handle is not valid.", "The handle is closed, or never was one."),
    KNOWN(ERROR_NOT_ENOUGH_MEMORY, "There is not enough memory."),
    OF_CALL(ERROR_WRITE_FAULT, "Something cannot be written.", "The state folder cannot be written to."),
    OF_CALL(ERROR_READ_FAULT, "Something cannot be read.", "The state folder cannot be read."),
    KNOWN(ERROR_GEN_FAILURE, "A device does not work."),
    OF_CALL(ERROR_LOCK_VIOLATION, "Somebody else has locked it.", "Somebody else has locked the state of the cluster."),
    KNOWN(ERROR_NOT_SUPPORTED, "That is not supported."),
    KNOWN(ERROR_UNEXP_NET_ERR, "It is not known whether the last change was made."),
    OF_CALL(ERROR_INVALID_PARAMETER, "A parameter is not valid.",
            "A part of the request is not valid."),
    KNOWN(ERROR_DISK_FULL, "There is no space left on the disk."),
    KNOWN(ERROR_CALL_NOT_IMPLEMENTED, "The library does not implement this function."),
    OF_CALL(ERROR_INVALID_NAME, "A name is not valid.", "The name is empty, too long, or has characters that it may not have."),
    KNOWN(ERROR_DIR_NOT_EMPTY, "It is not empty."),
    KNOWN(ERROR_BAD_PATHNAME, "The path of a key begins with a backslash, or has an empty name in it."),
    KNOWN(ERROR_MOD_NOT_FOUND, "The library was not found."),
    KNOWN(ERROR_PROC_NOT_FOUND, "The library lacks a function."),
    OF_CALL(ERROR_BUSY, "It is in use.", "The state of the cluster is in use."),
    OF_CALL(ERROR_FILENAME_EXCED_RANGE, "A path is too long.", "The path of the state folder is too long."),
    KNOWN(WAIT_TIMEOUT, "The wait took too long."),
    KNOWN(ERROR_IO_PENDING, "It has begun and goes on by itself."),
    KNOWN(ERROR_KEY_DELETED, "The key has been deleted."),
    KNOWN(ERROR_SERVICE_SPECIFIC_ERROR, "The cluster service of a node reports an error of its own."),
    KNOWN(ERROR_REQUEST_ABORTED, "The request was given up; nothing was changed."),
    OF_CALL(ERROR_INTERNAL_ERROR, "There was an internal error.", "The library has made an error."),
    OF_CALL(ERROR_FILE_CORRUPT, "A file is damaged.", "The state of the cluster is damaged."),
    KNOWN(ERROR_MUTUAL_AUTH_FAILED, "The server is not the one that was expected."),
    OF_CALL(ERROR_TIMEOUT, "It took too long.", "Nodes did not come up, or did not answer, in time."),
    KNOWN(ERROR_BAD_CONFIGURATION, "A configuration is not valid."),
    OF_CALL(RPC_S_SERVER_UNAVAILABLE, "It cannot be reached.", "There is no such cluster, or it cannot be reached."),
    OF_CALL(EPT_S_NOT_REGISTERED, "Nothing answers there.", "This computer is not a node of a cluster."),
    KNOWN(ERROR_DEPENDENT_RESOURCE_EXISTS, "Another resource depends on this one."),
    KNOWN(ERROR_DEPENDENCY_NOT_FOUND, "The resource lacks another one that its type cannot do without."),
    KNOWN(ERROR_RESOURCE_NOT_ONLINE, "The resource is not online."),
    KNOWN(ERROR_HOST_NODE_NOT_AVAILABLE, "No node takes it, or the one that was named is down."),
    KNOWN(ERROR_RESOURCE_NOT_FOUND, "The cluster has no such resource."),
    KNOWN(ERROR_OBJECT_ALREADY_EXISTS, "There is one of this name already."),
    KNOWN(ERROR_GROUP_NOT_FOUND, "The cluster has no such group."),
    KNOWN(ERROR_INVALID_STATE, "Its state does not allow that now."),
    KNOWN(ERROR_CORE_RESOURCE, "The cluster cannot be without it."),
    KNOWN(ERROR_RESOURCE_FAILED, "A resource has failed."),
    KNOWN(ERROR_CLUSTER_NODE_NOT_FOUND, "The cluster has no such node."),
    KNOWN(ERROR_CLUSTER_NODE_DOWN, "The node is down."),
    KNOWN(ERROR_CLUSTER_NODE_UNREACHABLE, "The node cannot be reached."),
    KNOWN(ERROR_CLUSTER_NODE_NOT_MEMBER, "The node is not a member of the cluster."),
    KNOWN(ERROR_CLUSTER_IPADDR_IN_USE, "The IP address is in use."),
    KNOWN(ERROR_CLUSTER_NODE_NOT_PAUSED, "The node is not paused."),
    KNOWN(ERROR_CLUSTER_NODE_ALREADY_UP, "The node is up already."),
    KNOWN(ERROR_CLUSTER_NODE_ALREADY_DOWN, "The node is down already."),
    KNOWN(ERROR_CLUSTER_NODE_ALREADY_MEMBER, "The node is a member of a cluster already."),
    KNOWN(ERROR_CLUSTER_NODE_PAUSED, "The node is paused."),
    KNOWN(ERROR_NODE_CANT_HOST_RESOURCE, "A resource may not run on this node."),
    KNOWN(ERROR_CLUSTER_INCOMPATIBLE_VERSIONS, "The node has another version of the cluster software."),
    KNOWN(ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME, "A cluster of this name exists already."),
    KNOWN(ERROR_CLUSTER_GROUP_MOVING, "The group is moving."),
    KNOWN(ERROR_CLUSTER_NO_QUORUM, "The nodes that came up are no majority."),
    KNOWN(ERROR_CLUSTER_TOO_MANY_NODES, "The cluster would have too many nodes."),
    KNOWN(ERROR_CLUSTER_SINGLETON_RESOURCE, "A cluster can have one resource of this type, and has it."),
    KNOWN(ERROR_CLUSTER_GROUP_SINGLETON_RESOURCE, "A group can have one resource of this type, and has it."),
    KNOWN(ERROR_CLUSTER_RESOURCE_PROVIDER_FAILED, "A resource that it needs has failed."),
    KNOWN(ERROR_CLUSTER_NODE_DRAIN_IN_PROGRESS, "The groups of the node are leaving it already."),
    KNOWN(ERROR_CLUSTER_RESOURCE_LOCKED_STATUS, "The group or one of its resources is locked."),
    KNOWN(ERROR_CLUSTER_DATABASE_UPDATE_CONDITION_FAILED, "A condition of the batch does not hold; nothing was changed."),
    KNOWN(ERROR_INVALID_DATA, "A value is not one that the property can have."),
    KNOWN(ERROR_SHARING_PAUSED, "The node that is to run it is paused."),
    KNOWN(ERROR_INVALID_TARGET_HANDLE, "The target is the node itself."),
    KNOWN(ERROR_ALREADY_EXISTS, "It exists already."),
    KNOWN(ERROR_CIRCULAR_DEPENDENCY, "The two would depend on each other."),
    KNOWN(ERROR_DEPENDENCY_ALREADY_EXISTS, "The dependency exists already."),
    KNOWN(ERROR_CANT_EVICT_ACTIVE_NODE, "The cluster cannot be without this node."),
    KNOWN(ERROR_HOST_NODE_NOT_RESOURCE_OWNER, "The node does not own the resource."),
    KNOWN(ERROR_HOST_NODE_NOT_GROUP_OWNER, "A resource may not run on this node, or the groups are on two nodes."),
    KNOWN(ERROR_RESOURCE_ONLINE, "The resource is online."),
    KNOWN(ERROR_QUORUM_RESOURCE, "The resource is the witness of the cluster."),
    KNOWN(ERROR_NOT_QUORUM_CAPABLE, "A resource of this type cannot be a witness."),
    KNOWN(ERROR_INVALID_OPERATION_ON_QUORUM, "The witness of the cluster does not permit that."),
    KNOWN(ERROR_DEPENDENCY_NOT_ALLOWED, "The resource may not depend on the other one."),
    KNOWN(ERROR_CLUSTER_NETWORK_NOT_FOUND, "The cluster has no such network."),
    KNOWN(ERROR_CLUSTER_NETINTERFACE_NOT_FOUND, "The cluster has no such network interface."),
    KNOWN(ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND, "The cluster has no such resource type."),
    KNOWN(ERROR_NOT_FOUND, "It was not found."),
    KNOWN(ERROR_NO_SYSTEM_RESOURCES, "A limit has been reached."),
    KNOWN(ERROR_CLUSTER_JOIN_IN_PROGRESS, "A node is joining the cluster."),
    KNOWN(ERROR_INVALID_FUNCTION, "The object does not support this function, command or control code."),
    KNOWN(ERROR_WRONG_DISK, "The disk is neither configured nor a resource."),
    KNOWN(ERROR_INSUFFICIENT_BUFFER, "A buffer is too small for what it is to hold."),
    KNOWN(ERROR_MORE_DATA, "The buffer is too small for the answer."),
    KNOWN(ERROR_NO_MORE_ITEMS, "There are no more items."),
    KNOWN(ERROR_NOTIFY_ENUM_DIR, "The port was not read for so long that it has lost changes."),
    KNOWN(ERROR_NONE_MAPPED, "Nobody knows this account."),
    KNOWN(ERROR_INVALID_SECURITY_DESCR, "The security descriptor is not valid."),
    KNOWN(ERROR_NO_SUCH_DOMAIN, "That needs a domain, and there is none."),
    KNOWN(ERROR_SPECIAL_GROUP, "The group of a shared volume does not permit that."),
    KNOWN(RPC_S_STRING_TOO_LONG, "The name is too long."),
    KNOWN(RPC_X_BAD_STUB_DATA, "The control code needs an input, and got none."),
    KNOWN(ERROR_RESOURCE_NOT_AVAILABLE, "The resource has been deleted."),
    KNOWN(ERROR_GROUP_NOT_AVAILABLE, "The group has been deleted."),
    KNOWN(ERROR_RESOURCE_PROPERTIES_STORED, "The change is stored, and takes effect when the resource next comes online."),
    KNOWN(ERROR_NETWORK_NOT_AVAILABLE, "The network is down, or has been deleted."),
    KNOWN(ERROR_NODE_NOT_AVAILABLE, "The node has been evicted."),
    KNOWN(ERROR_CLUSTER_INVALID_REQUEST, "The request does not fit this object, or its state."),
    KNOWN(ERROR_CLUSTER_LAST_INTERNAL_NETWORK, "The nodes would have no network left to reach each other."),
    KNOWN(ERROR_CLUSTER_NETWORK_HAS_DEPENDENTS, "Address resources use the network, so it must stay open to clients."),
    KNOWN(ERROR_CLUSTER_JOIN_ABORTED, "The node was evicted, or the cluster destroyed, while it joined."),
    KNOWN(ERROR_CLUSTER_RESTYPE_NOT_SUPPORTED, "A resource of this type does not support that."),
    KNOWN(ERROR_NO_ADMIN_ACCESS_POINT, "The cluster has no name resource."),
    KNOWN(ERROR_CLUSTER_EVICT_WITHOUT_CLEANUP, "The node is evicted, but it could not be cleaned up."),
    KNOWN(ERROR_QUORUM_NOT_ALLOWED_IN_THIS_GROUP, "The witness cannot be in this group."),
    KNOWN(ERROR_DEPENDENCY_TREE_TOO_COMPLEX, "A chain of dependencies would be too long."),
    KNOWN(ERROR_FILE_SHARE_RESOURCE_CONFLICT, "A share on a node of the cluster cannot be its witness."),
    KNOWN(ERROR_CLUSTER_NOT_SHARED_VOLUME, "The disk is no shared volume, or the path is on none."),
    KNOWN(ERROR_CLUSTER_USE_SHARED_VOLUMES_API, "The disk is a shared volume. Remove it from the shared volumes first."),
    KNOWN(ERROR_CLUSTER_BACKUP_IN_PROGRESS, "The volume is in backup mode."),
    KNOWN(ERROR_NON_CSV_PATH, "The path is on no shared volume."),
    KNOWN(ERROR_DISK_NOT_CSV_CAPABLE, "The disk has neither a signature nor a GUID, so it cannot be a shared volume."),
    KNOWN(ERROR_RESOURCE_NOT_IN_AVAILABLE_STORAGE, "The disk is not in Available Storage."),
    KNOWN(ERROR_CLUSTER_AFFINITY_CONFLICT, "An affinity rule keeps the group from this node."),
    KNOWN(ERROR_CLUSTER_UPGRADE_INCOMPATIBLE_VERSIONS, "No node has a higher version to upgrade to."),
    KNOWN(ERROR_GROUPSET_NOT_AVAILABLE, "The group set has been deleted."),
    KNOWN(ERROR_GROUPSET_NOT_FOUND, "The cluster has no such group set."),
    KNOWN(ERROR_BAD_EXE_FORMAT, "The file is no program."),
    KNOWN(ERROR_DIRECTORY, "The directory is missing, or is none."),
    KNOWN(ERROR_SERVICE_REQUEST_TIMEOUT, "The service took too long."),
    KNOWN(ERROR_SERVICE_DISABLED, "The service may not be started: its unit is masked."),
    KNOWN(ERROR_SERVICE_DOES_NOT_EXIST, "The machine has no such service."),
    KNOWN(ERROR_SERVICE_NOT_ACTIVE, "The service does not run."),
    KNOWN(ERROR_SERVICE_SPECIFIC_ERROR, "The service has failed with a code of its own."),
    KNOWN(ERROR_PROCESS_ABORTED, "The process has ended unexpectedly."),
    KNOWN(ERROR_SERVICE_DEPENDENCY_FAIL, "A service that it needs has failed."),
    KNOWN(DNS_ERROR_RCODE_FORMAT_ERROR, "The DNS server does not understand the update."),
    KNOWN(DNS_ERROR_RCODE_SERVER_FAILURE, "The DNS server has failed."),
    KNOWN(DNS_ERROR_RCODE_NAME_ERROR, "The DNS server does not know the name."),
    KNOWN(DNS_ERROR_RCODE_NOT_IMPLEMENTED, "The DNS server takes no updates."),
    KNOWN(DNS_ERROR_RCODE_REFUSED, "The DNS server refuses the update."),
    KNOWN(DNS_ERROR_RCODE_YXDOMAIN, "The name belongs to somebody else in DNS."),
    KNOWN(DNS_ERROR_RCODE_NXRRSET, "The DNS server lacks records that the update expects."),
    KNOWN(DNS_ERROR_RCODE_NOTAUTH, "The DNS server does not have the zone."),
    KNOWN(DNS_ERROR_RCODE_NOTZONE, "The name is not in the zone."),
    KNOWN(DNS_ERROR_RCODE_BADSIG, "The key for DNS is wrong."),
    KNOWN(DNS_ERROR_RCODE_BADKEY, "The key for DNS cannot be read, or the server does not know it."),
    KNOWN(DNS_ERROR_RCODE_BADTIME, "The clocks of the machine and of the DNS server differ."),
    KNOWN(DNS_ERROR_BAD_PACKET, "The update of DNS has failed."),
    KNOWN(DNS_ERROR_INVALID_NAME_CHAR, "The name has characters that DNS does not take."),
    KNOWN(DNS_ERROR_NO_DNS_SERVERS, "There are no DNS servers."),
    KNOWN(CO_E_NOTINITIALIZED, "COM is not initialized."),
};

static const ErrorText *find(DWORD code) {
  size_t i;
  for (i = 0; i < sizeof known / sizeof *known; ++i) {
    if (known[i].code == code) return &known[i];
  }
  return NULL;
}

const char *error_name(DWORD code) {
  const ErrorText *entry = find(code);
  return entry ? entry->name : NULL;
}

const char *error_name_at(size_t index, DWORD *code) {
  if (index >= sizeof known / sizeof *known) return NULL;
  *code = known[index].code;
  return known[index].name;
}

#if defined(_WIN32)

AnyFunction find_own_function(const char *name) {
  const HMODULE library = GetModuleHandleW(L"clusapi.dll");
  const FARPROC address = library ? GetProcAddress(library, name) : NULL;
  AnyFunction function;
  memcpy(&function, &address, sizeof function);
  return function;
}

/* To be freed; null when the system does not know the code either. */
static char *system_meaning(DWORD code) {
  LPWSTR wide = NULL;
  char *text;
  size_t length;
  if (!FormatMessageW(FORMAT_MESSAGE_ALLOCATE_BUFFER | FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS, NULL,
                      code, 0, (LPWSTR)&wide, 0, NULL)) {
    return NULL;
  }
  text = to_utf8(wide);
  LocalFree(wide);
  length = strlen(text);
  while (length > 0 && strchr("\r\n ", text[length - 1])) text[--length] = 0;
  make_one_line(text, length);
  return text;
}

#else

AnyFunction find_own_function(const char *name) {
  void *const program = dlopen(NULL, RTLD_LAZY); /* and the libraries with which it is linked */
  void *const address = program ? dlsym(program, name) : NULL;
  AnyFunction function;
  memcpy(&function, &address, sizeof function);
  if (program) dlclose(program);
  return function;
}

static char *system_meaning(DWORD code) {
  (void)code;
  return NULL;
}

#endif

static char *status_meaning(DWORD code) {
  const ErrorText *entry = find(code);
  char *text = entry ? format_text("%s", entry->meaning) : system_meaning(code);
  return text ? text : format_text("The library has no such code of its own. A fault, a scenario or the system has given it.");
}

char *error_meaning(DWORD code) {
  const ErrorText *entry = find(code);
  return entry && entry->of_call ? format_text("%s", entry->of_call) : status_meaning(code);
}

char *error_cause(PCLUSAPI_GET_ERROR_CAUSE function) {
  DWORD length = 0;
  WCHAR *wide;
  char *text = NULL;
  if (!function) function = (PCLUSAPI_GET_ERROR_CAUSE)find_own_function("ClusapiGetErrorCause");
  if (!function || function(NULL, &length) != ERROR_MORE_DATA) return NULL;
  wide = allocate(++length * sizeof *wide);
  if (function(wide, &length) == ERROR_SUCCESS) text = to_utf8(wide);
  free(wide);
  return text;
}

/* Frees the text. */
static char *in_one_line(DWORD code, char *text) {
  const char *name = error_name(code);
  char *line = name ? format_text("%s (%lu): %s", name, (unsigned long)code, text)
                    : format_text("error %lu: %s", (unsigned long)code, text);
  free(text);
  return line;
}

char *describe_cause(DWORD code, const char *cause) {
  return in_one_line(code, cause ? format_text("%s", cause) : error_meaning(code));
}

char *describe_error(DWORD code) {
  char *cause = error_cause(NULL);
  char *line = describe_cause(code, cause);
  free(cause);
  return line;
}

char *describe_status(DWORD code) { return in_one_line(code, status_meaning(code)); }
