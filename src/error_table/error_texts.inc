/* The text of each error, for clusctl, the programs, Python and PowerShell. After a change, run tools/write-error-texts.
 *
 *   KNOWN(code, meaning)
 *   OF_CALL(code, meaning, text for a failed call of the library)
 *   OF_CMDLET(code, meaning, text for a failed call, text of Windows): scripts match the last, so the cmdlets use it
 *
 * The first two parts become the tables of docs/reference/errors.md. A comment below a row says in Markdown when the
 * error occurs. The page shows it in place of the meaning.
 */
#define UNKNOWN_TEXT "The library does not define this error. It came from an injected fault, a scenario or the system."

/* ---- Errors of the library ---- */

KNOWN(ERROR_INVALID_FUNCTION, "The object does not support this function, command or control code."),
  /* Unknown batch command, or a control code that the object does not support. */
OF_CALL(ERROR_FILE_NOT_FOUND, "The file or object was not found.", "The key or value was not found."),
  /* Unknown registry key or value. */
OF_CALL(ERROR_PATH_NOT_FOUND, "A path was not found.",
        "A path is relative, and the current folder was deleted."),
  /* Relative path in a deleted current folder, or witness path not on its disk. */
KNOWN(ERROR_ACCESS_DENIED, "Access is denied."),
  /* The [state folder](configuration.md#permissions) is unsafe, unwritable or a file; the site
     [rejects](../operations/security.md) the user, certificate or resource; the handle or the
     [account](clusters.md#access) lacks access; or the registry key has subkeys or is
     [protected](data.md#object-keys). */
OF_CALL(ERROR_INVALID_HANDLE, "A handle is not valid.", "The handle is closed or not valid."),
  /* The handle is null, closed, of the wrong type, from another library, or from before a fork. */
KNOWN(ERROR_NOT_ENOUGH_MEMORY, "There is not enough memory."),
  /* Out of memory, handles, file descriptors or threads. */
KNOWN(ERROR_INVALID_DATA, "A property value is not valid."),
  /* Malformed property list, invalid property value, or a start without a required property. */
OF_CALL(ERROR_WRITE_FAULT, "A write operation failed.", "The state folder cannot be written to."),
  /* A disk write failed; nothing changed. */
OF_CALL(ERROR_READ_FAULT, "A read operation failed.", "The state folder cannot be read."),
  /* A disk read failed. */
KNOWN(ERROR_GEN_FAILURE, "A general failure occurred."),
  /* An OCF resource agent failed, or a real resource had an unclassified error. */
OF_CALL(ERROR_LOCK_VIOLATION, "Another process holds the lock.", "Another process has locked the cluster state."),
  /* Cannot lock a file in the state folder. */
KNOWN(ERROR_WRONG_DISK, "The disk is neither configured nor a resource."),
  /* `STORAGE_IS_CLUSTERABLE`: unknown disk. */
KNOWN(ERROR_NOT_SUPPORTED, "The operation is not supported."),
  /* The log is not a regular file, a Unix socket was requested on Windows, or `NodeWeight` was changed in a real
     cluster. */
KNOWN(ERROR_BAD_NETPATH, "The network path was not found."),
  /* A [computer](computers.md#setup) is off, or has no route. */
KNOWN(ERROR_UNEXP_NET_ERR, "The outcome of the last change is unknown."),
  /* The commit's outcome is unknown: the reply was lost, or the sync failed. */
KNOWN(ERROR_SHARING_PAUSED, "The target node is paused."),
  /* The node is paused. */
OF_CALL(ERROR_INVALID_PARAMETER, "A parameter is not valid.",
        "Part of the request is not valid."),
  /* A null, reserved, malformed or out-of-range argument; a type without a file name or with a zero interval; a
     read-only or unknown property; a batch value after `CLUSREG_DELETE_KEY`; or an invalid
     [resource](groups.md#resource-dependencies) or [group dependency](groups.md#group-dependencies). */
KNOWN(ERROR_DISK_FULL, "There is no space left on the disk."),
  /* The disk, quota or [site](../operations/maintenance.md#when-the-site-is-full) is full; nothing changed. */
KNOWN(ERROR_INVALID_TARGET_HANDLE, "The target is the node itself."),
KNOWN(ERROR_CALL_NOT_IMPLEMENTED, "The library does not implement this function."),
  /* The function is [not implemented](api.md#not-implemented). */
KNOWN(ERROR_INSUFFICIENT_BUFFER, "A buffer is too small."),
  /* The security descriptor buffer is too small, or a property list exceeds its buffer. */
OF_CALL(ERROR_INVALID_NAME, "A name is not valid.", "The name is empty, too long, or contains invalid characters."),
  /* The name is empty, too long, malformed, repeated or has invisible characters, or a node has its cluster's name. */
KNOWN(ERROR_DIR_NOT_EMPTY, "The object is not empty."),
  /* The group, type or group set is [in use](groups.md#deleting). */
KNOWN(ERROR_BAD_PATHNAME, "The path is not valid."),
  /* Malformed registry, file or share path. */
OF_CALL(ERROR_BUSY, "The object is in use.", "The cluster state is in use."),
  /* Timed out waiting for other writers, or a read batch fell behind the [change log](limits.md#change-log). */
KNOWN(ERROR_ALREADY_EXISTS, "The object already exists."),
  /* A rename collides with a name or ID, or the membership, drive letter or checkpoint exists. */
OF_CALL(ERROR_FILENAME_EXCED_RANGE, "A path is too long.", "The path of the state folder is too long."),
  /* The state folder path is too long. */
KNOWN(ERROR_MORE_DATA, "The buffer is too small for the result."),
  /* The buffer is too small; the required size is returned. */
KNOWN(WAIT_TIMEOUT, "The wait timed out."),
KNOWN(ERROR_NO_MORE_ITEMS, "There are no more items."),
  /* End of the enumeration, or the batch port was closed. */
KNOWN(ERROR_IO_PENDING, "The operation is pending."),
  /* Not a failure: the [operation continues](#pending-operations). */
KNOWN(ERROR_KEY_DELETED, "The key has been deleted."),
KNOWN(ERROR_NOTIFY_ENUM_DIR, "The notification port overflowed, and events were lost."),
  /* The batch port lost batches. */
KNOWN(ERROR_CIRCULAR_DEPENDENCY, "The dependency would be circular."),
  /* Circular dependency among resources, or through set membership. */
KNOWN(ERROR_SERVICE_DOES_NOT_EXIST, "The machine has no such service."),
  /* A computer lacks the clustering feature, or a real resource's unit does not exist. */
KNOWN(ERROR_NOT_FOUND, "The object was not found."),
  /* Unknown affinity rule, or the group is not in it. */
KNOWN(ERROR_REQUEST_ABORTED, "The request was aborted; nothing was changed."),
  /* Another process presumed the caller dead, and aborted its setup call. In a progress report: the phase was
     interrupted because another one failed. */
KNOWN(ERROR_NONE_MAPPED, "The account is unknown."),
KNOWN(ERROR_INVALID_SECURITY_DESCR, "The security descriptor is not valid."),
KNOWN(ERROR_NO_SUCH_DOMAIN, "The operation requires a domain, and none is available."),
  /* The call requires Active Directory, or a computer is in another domain. */
OF_CALL(ERROR_INTERNAL_ERROR, "There was an internal error.", "The library had an internal error."),
  /* An exception in the callback or library; see the log. */
KNOWN(ERROR_SPECIAL_GROUP, "The operation is not allowed on the group of a Cluster Shared Volume."),
OF_CALL(ERROR_FILE_CORRUPT, "A file is corrupt.", "The cluster state is corrupt."),
  /* The database is [corrupt](configuration.md#backup-and-reset). */
KNOWN(ERROR_MUTUAL_AUTH_FAILED, "The identity of the server could not be verified."),
  /* The daemon belongs to another site, or its certificate does not match the host name. */
KNOWN(ERROR_NO_SYSTEM_RESOURCES, "A limit has been reached."),
  /* A [size limit](limits.md#sizes) was exceeded. */
OF_CALL(ERROR_TIMEOUT, "The operation timed out.", "Timed out waiting for nodes to come up or respond."),
  /* A setup call timed out. For `DestroyCluster`, the cause says whether the cluster is gone. */
KNOWN(ERROR_BAD_CONFIGURATION, "A configuration is not valid."),
  /* [Invalid configuration](configuration.md#configuration-errors), no default state folder, unreadable certificate, or
     missing network module. */
OF_CMDLET(RPC_S_SERVER_UNAVAILABLE, "The server cannot be reached.", "There is no such cluster, or it cannot be reached.",
          "The RPC server is unavailable."),
  /* The cluster does not exist, was destroyed, has no quorum, or has too few reachable nodes to form; or the [connected
     node](clusters.md#connections) is down. Or the [site](../operations/deploy.md#connection-errors) daemon is
     unreachable or has no majority. */
KNOWN(RPC_S_STRING_TOO_LONG, "The name is too long."),
  /* `SetClusterName`: the name is too long. */
OF_CMDLET(EPT_S_NOT_REGISTERED, "No cluster service is running on the computer.", "This computer is not a node of a cluster.",
          "There are no more endpoints available from the endpoint mapper."),
  /* There is no local cluster, it has no quorum, or the [node's cluster service is
     stopped](clusters.md#connections). */
KNOWN(RPC_X_BAD_STUB_DATA, "The control code requires input."),
KNOWN(ERROR_DEPENDENT_RESOURCE_EXISTS, "Another resource depends on this one."),
KNOWN(ERROR_DEPENDENCY_NOT_FOUND, "A dependency that the resource type requires is missing."),
  /* The dependency does not exist, or a required one is missing. */
KNOWN(ERROR_DEPENDENCY_ALREADY_EXISTS, "The dependency already exists."),
  /* The dependency already exists, or the object already depends on another group set. */
KNOWN(ERROR_RESOURCE_NOT_ONLINE, "The resource is not online."),
  /* A CSV or witness operation, or a [wait](#pending-operations), requires an online resource. */
KNOWN(ERROR_HOST_NODE_NOT_AVAILABLE, "No node can host the group, or the specified node is down."),
  /* The target is down, the drain target is paused, or no node is eligible. */
KNOWN(ERROR_RESOURCE_NOT_AVAILABLE, "The resource has been deleted."),
KNOWN(ERROR_RESOURCE_NOT_FOUND, "The cluster has no such resource."),
KNOWN(ERROR_CANT_EVICT_ACTIVE_NODE, "The node cannot be evicted, because the cluster needs it."),
  /* Only from an injected fault. A refused eviction gives `ERROR_CLUSTER_EVICT_INVALID_REQUEST`. */
KNOWN(ERROR_OBJECT_ALREADY_EXISTS, "An object with this name already exists."),
  /* The name or disk is taken, or the object is already a possible owner, in another set, or a CSV. */
KNOWN(ERROR_GROUP_NOT_AVAILABLE, "The group has been deleted."),
KNOWN(ERROR_GROUP_NOT_FOUND, "The cluster has no such group."),
KNOWN(ERROR_HOST_NODE_NOT_RESOURCE_OWNER, "The node does not own the resource."),
  /* The host node does not own the resource, or its new group's node is not a possible owner. Or a group
     cannot start because its possible owners are down or paused. */
KNOWN(ERROR_HOST_NODE_NOT_GROUP_OWNER, "A resource may not run on this node, or the groups are on two nodes."),
  /* The target is not a possible owner, or the resource's new group is on another node. */
KNOWN(ERROR_RESOURCE_ONLINE, "The resource is online."),
  /* An online resource prevents a [dependency or group change](groups.md#resource-dependencies), or the resource was
     started again while you waited for it to go offline. */
KNOWN(ERROR_QUORUM_RESOURCE, "The resource is the witness of the cluster."),
  /* The witness cannot be deleted or change groups. */
KNOWN(ERROR_NOT_QUORUM_CAPABLE, "A resource of this type cannot be a witness."),
  /* This type cannot be the witness, or a real cluster has no voter for it. */
KNOWN(ERROR_INVALID_STATE, "The operation is not allowed in the object's current state."),
  /* The cluster is still being created; the [object's state](groups.md#return-values) or maintenance mode forbids the
     call; the possible owner is [required](groups.md#owners); or a static address has no lease. */
KNOWN(ERROR_RESOURCE_PROPERTIES_STORED, "The change is stored, and takes effect when the resource next comes online."),
  /* Not a failure: the change applies at the resource's next start. */
KNOWN(ERROR_CORE_RESOURCE, "The operation is not allowed on a core resource."),
  /* The cluster requires this group or resource. */
KNOWN(ERROR_NETWORK_NOT_AVAILABLE, "The network is down, or has been deleted."),
  /* The network was deleted, or an address resource's network is down or absent on its node. */
KNOWN(ERROR_NODE_NOT_AVAILABLE, "The node has been evicted."),
  /* `GetClusterNodeId`: the node was evicted. */
KNOWN(ERROR_ALL_NODES_NOT_AVAILABLE, "All nodes must be running."),
  /* The resource DLL requires all nodes for a deletion. */
KNOWN(ERROR_RESOURCE_FAILED, "A resource failed."),
  /* A resource failed; its restart policy still applies. */
KNOWN(ERROR_CLUSTER_JOIN_IN_PROGRESS, "A node is joining the cluster."),
  /* [Strict mode](strict-mode.md): `AddClusterNode` was called within 30 seconds of `CreateCluster`. */
KNOWN(ERROR_CLUSTER_NODE_NOT_FOUND, "The cluster has no such node."),
  /* Unknown or evicted node, or a name with a domain. */
KNOWN(ERROR_CLUSTER_NETWORK_NOT_FOUND, "The cluster has no such network."),
  /* Unknown network, or an address resource has no client network. */
KNOWN(ERROR_CLUSTER_NETINTERFACE_NOT_FOUND, "The cluster has no such network interface."),
  /* Unknown interface, or unknown network in `GetClusterNetInterface`. */
KNOWN(ERROR_CLUSTER_INVALID_REQUEST, "The request is not valid for this object or its state."),
  /* An invalid [CSV operation](clusters.md#cluster-shared-volumes), maintenance on the witness, redirection during
     maintenance, an account reset by a non-core name, or a fault on a real object. */
KNOWN(ERROR_CLUSTER_NODE_DOWN, "The node is down."),
  /* A pause, resume, drain or upgrade requires a node that is not up. */
KNOWN(ERROR_CLUSTER_NODE_UNREACHABLE, "The node cannot be reached."),
  /* The node does not respond, is not a site machine, or has no working network. */
KNOWN(ERROR_CLUSTER_INVALID_NETWORK, "The network cannot host this address."),
  /* The subnet of a cluster address has no gateway or DHCP. Or the network of an address resource allows no
     clients. */
KNOWN(ERROR_CLUSTER_IPADDR_IN_USE, "The IP address is in use."),
  /* The address is in use, or none is left to lease. */
KNOWN(ERROR_CLUSTER_NODE_NOT_PAUSED, "The node is not paused."),
KNOWN(ERROR_CLUSTER_NODE_ALREADY_UP, "The node is already up."),
KNOWN(ERROR_CLUSTER_NODE_ALREADY_DOWN, "The node is already down."),
KNOWN(ERROR_CLUSTER_NODE_ALREADY_MEMBER, "The node is already a member of a cluster."),
  /* The node belongs to a cluster, or a setup call reserved it. */
KNOWN(ERROR_CLUSTER_LAST_INTERNAL_NETWORK, "The nodes would have no network left to reach each other."),
KNOWN(ERROR_CLUSTER_NETWORK_HAS_DEPENDENTS, "IP address resources use the network, so it must allow client access."),
KNOWN(ERROR_INVALID_OPERATION_ON_QUORUM, "The operation is not allowed on the witness."),
  /* The witness cannot lose a possible owner, or [go offline](clusters.md#the-witness) now. */
KNOWN(ERROR_DEPENDENCY_NOT_ALLOWED, "The resource may not depend on the other one."),
  /* The witness cannot have providers or dependents. */
KNOWN(ERROR_NODE_CANT_HOST_RESOURCE, "A resource may not run on this node."),
  /* Affinity rules, possible owners or a lost link forbid starting on this node. */
KNOWN(ERROR_CLUSTER_JOIN_ABORTED, "The node was evicted, or the cluster destroyed, while it joined."),
KNOWN(ERROR_CLUSTER_INCOMPATIBLE_VERSIONS, "The node runs an incompatible version of the cluster software."),
  /* A node, daemon, library or database has an [incompatible version](upgrading.md#older-releases), or a node has an
     unsupported [release](clusters.md#windows-server-releases). */
KNOWN(ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND, "The cluster has no such resource type."),
KNOWN(ERROR_CLUSTER_RESTYPE_NOT_SUPPORTED, "The resource type does not support the operation."),
  /* The CSV candidate is not a Physical Disk, or the type's [resource DLL](../guides/resource-dlls.md) is not
     hosted. */
KNOWN(ERROR_NO_ADMIN_ACCESS_POINT, "The cluster has no Network Name resource."),
KNOWN(ERROR_CLUSTER_NETWORK_NOT_FOUND_FOR_IP, "No network of the cluster contains the address."),
  /* No network contains a cluster address, or that of a resource. */
KNOWN(ERROR_CLUSTER_EVICT_WITHOUT_CLEANUP, "The node is evicted, but it could not be cleaned up."),
  /* The node was evicted, but cleanup failed. No retry is needed. */
KNOWN(ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME, "A cluster with this name already exists."),
KNOWN(ERROR_CLUSTER_GROUP_MOVING, "The group is moving."),
  /* The group is moving, or just lost its owner. */
KNOWN(ERROR_INVALID_CLUSTER_IPV6_ADDRESS, "The IPv6 address must be global, and on a cluster network."),
  /* The address is not global, or on no network. */
KNOWN(ERROR_CLUSTER_NO_QUORUM, "The nodes that came up are not a majority."),
  /* The new cluster cannot reach quorum. */
KNOWN(ERROR_CLUSTER_INVALID_IPV6_NETWORK, "The network does not match the IPv6 address."),
  /* `Network` does not contain the IPv6 address. */
KNOWN(ERROR_QUORUM_NOT_ALLOWED_IN_THIS_GROUP, "The witness cannot be in this group."),
  /* The witness cannot move to `Available Storage`. */
KNOWN(ERROR_DEPENDENCY_TREE_TOO_COMPLEX, "The dependency chain would be too long."),
  /* The dependency chain is [too long](limits.md#cluster-objects). */
KNOWN(ERROR_CLUSTER_MAX_NODES_IN_CLUSTER, "The cluster already has the maximum number of nodes."),
  /* The cluster has 64 nodes. */
KNOWN(ERROR_CLUSTER_TOO_MANY_NODES, "The cluster would have too many nodes."),
  /* [Too many nodes](limits.md#cluster-objects). */
KNOWN(ERROR_CLUSTER_OBJECT_ALREADY_USED, "A computer account already has this name."),
  /* A computer account has the name of the new cluster. */
OF_CMDLET(ERROR_NONCORE_GROUPS_FOUND, "The cluster still has roles.", "The cluster still has roles.",
          "This cluster cannot be destroyed. It has non-core application groups which must be deleted before the cluster can be destroyed."),
  /* `DestroyCluster` found a role. */
KNOWN(ERROR_FILE_SHARE_RESOURCE_CONFLICT, "A share on a node of the cluster cannot be its witness."),
KNOWN(ERROR_CLUSTER_EVICT_INVALID_REQUEST, "The cluster would shut down without this node."),
  /* The node is the last one, or the quorum needs it. */
KNOWN(ERROR_CLUSTER_SINGLETON_RESOURCE, "A cluster can have only one resource of this type."),
  /* The type allows one resource per cluster. Also a second infrastructure file server. */
KNOWN(ERROR_CLUSTER_GROUP_SINGLETON_RESOURCE, "A group can have only one resource of this type."),
  /* The type allows one resource per group. Also MSMQ. */
KNOWN(ERROR_CLUSTER_RESOURCE_PROVIDER_FAILED, "A dependency of the resource failed."),
KNOWN(ERROR_CLUSTER_NOT_SHARED_VOLUME, "The disk is not a Cluster Shared Volume, or the path is not on one."),
  /* The disk is not a CSV, or a control code's path is not on one. */
KNOWN(ERROR_CLUSTER_USE_SHARED_VOLUMES_API, "The disk is a Cluster Shared Volume. Return it to Available Storage first."),
  /* A CSV cannot be deleted, change groups or get a drive letter. */
KNOWN(ERROR_CLUSTER_BACKUP_IN_PROGRESS, "The volume is in backup mode."),
KNOWN(ERROR_NON_CSV_PATH, "The path is not on a Cluster Shared Volume."),
  /* A function's path is not on a CSV. */
KNOWN(ERROR_CLUSTER_INVALID_NODE_WEIGHT, "The quorum configuration does not allow this node weight."),
  /* The quorum is disk-only, or no node would vote. */
KNOWN(ERROR_CLUSTER_GROUP_QUEUED, "The group is queued for a move."),
  /* The group is queued for a move. */
KNOWN(ERROR_CLUSTER_RESOURCE_LOCKED_STATUS, "The group or one of its resources is locked."),
  /* The group is locked from moving, or a resource is [locked](groups.md#locked-resources). */
KNOWN(ERROR_CLUSTER_NODE_DRAIN_IN_PROGRESS, "The node is already being drained."),
KNOWN(ERROR_CLUSTER_DISK_NOT_CONNECTED, "The node does not see the disk."),
KNOWN(ERROR_DISK_NOT_CSV_CAPABLE, "The disk has neither a signature nor a GUID, so it cannot be a Cluster Shared Volume."),
KNOWN(ERROR_RESOURCE_NOT_IN_AVAILABLE_STORAGE, "The disk is not in Available Storage."),
KNOWN(ERROR_CLUSTER_AFFINITY_CONFLICT, "An affinity rule keeps the group from this node."),
KNOWN(ERROR_CLUSTER_UPGRADE_INCOMPATIBLE_VERSIONS, "Not all nodes have a higher version to upgrade to."),
  /* Not all nodes have a [higher version](clusters.md#windows-server-releases). */
KNOWN(ERROR_CLUSTER_UPGRADE_FIX_QUORUM_NOT_SUPPORTED, "The functional level cannot be raised while quorum is forced."),
  /* An upgrade with a forced quorum. */
KNOWN(ERROR_CLUSTER_NODE_QUARANTINED, "The node is quarantined."),
  /* The node is [quarantined](clusters.md#quarantine-and-isolation) and cannot start. */
KNOWN(ERROR_CLUSTER_DATABASE_UPDATE_CONDITION_FAILED, "A condition in the batch was not met; nothing was changed."),
OF_CMDLET(ERROR_CLUSTER_SPACE_DEGRADED, "A virtual disk is degraded.", "A virtual disk is degraded.",
          "A clustered space is in a degraded condition and the requested action cannot be completed at this time."),
  /* A drain while a virtual disk of Storage Spaces Direct is degraded. */
KNOWN(ERROR_GROUPSET_NOT_AVAILABLE, "The group set has been deleted."),
KNOWN(ERROR_GROUPSET_NOT_FOUND, "The cluster has no such group set."),
KNOWN(DNS_ERROR_NO_DNS_SERVERS, "There are no DNS servers."),
  /* The call requires DNS. */
KNOWN(CO_E_NOTINITIALIZED, "COM is not initialized."),
  /* [Strict mode](strict-mode.md): COM is not initialized with `COINIT_MULTITHREADED`. */

/* ---- Errors that only real resources report ---- */

KNOWN(ERROR_BAD_EXE_FORMAT, "The file is not a program."),
  /* The application or agent is not an executable. */
KNOWN(ERROR_DIRECTORY, "The path does not exist or is not a directory."),
  /* The working directory is missing. */
KNOWN(ERROR_SERVICE_REQUEST_TIMEOUT, "The service timed out."),
  /* The systemd unit timed out, or a health check failed. */
KNOWN(ERROR_SERVICE_DISABLED, "The service cannot be started: its unit is masked."),
KNOWN(ERROR_SERVICE_NOT_ACTIVE, "The service is not running."),
  /* The unit exited cleanly, or the agent reports "not running". */
KNOWN(ERROR_PROCESS_ABORTED, "The process exited unexpectedly."),
  /* The application exited, the unit failed, or the agent was killed. */
KNOWN(ERROR_SERVICE_DEPENDENCY_FAIL, "A dependency of the service failed."),
  /* A required unit failed. */
KNOWN(DNS_ERROR_RCODE_FORMAT_ERROR, "The DNS server rejected the update as malformed."),
KNOWN(DNS_ERROR_RCODE_SERVER_FAILURE, "The DNS server reported a failure."),
KNOWN(DNS_ERROR_RCODE_NAME_ERROR, "The DNS server does not know the name."),
KNOWN(DNS_ERROR_RCODE_NOT_IMPLEMENTED, "The DNS server does not support dynamic updates."),
KNOWN(DNS_ERROR_RCODE_REFUSED, "The DNS server refused the update."),
KNOWN(DNS_ERROR_RCODE_YXDOMAIN, "Another owner has registered the name in DNS."),
KNOWN(DNS_ERROR_RCODE_NXRRSET, "The DNS server lacks records that the update expects."),
KNOWN(DNS_ERROR_RCODE_NOTAUTH, "The DNS server is not authoritative for the zone."),
KNOWN(DNS_ERROR_RCODE_NOTZONE, "The name is not in the zone."),
KNOWN(DNS_ERROR_RCODE_BADSIG, "The TSIG key is wrong."),
KNOWN(DNS_ERROR_RCODE_BADKEY, "The TSIG key cannot be read, or the server does not know it."),
KNOWN(DNS_ERROR_RCODE_BADTIME, "The clocks of the machine and of the DNS server differ."),
KNOWN(DNS_ERROR_BAD_PACKET, "The DNS update failed."),
KNOWN(DNS_ERROR_INVALID_NAME_CHAR, "The name contains characters that are not valid in DNS."),

/* ---- Other codes ---- */

KNOWN(ERROR_SUCCESS, "Done."),
KNOWN(ERROR_MOD_NOT_FOUND, "The library was not found."),
KNOWN(ERROR_PROC_NOT_FOUND, "A function was not found in the library."),
KNOWN(ERROR_SERVICE_SPECIFIC_ERROR, "The cluster service of a node reported a service-specific error."),
KNOWN(ERROR_CLUSTER_NODE_NOT_MEMBER, "The node is not a member of the cluster."),
KNOWN(ERROR_CLUSTER_NODE_PAUSED, "The node is paused."),
KNOWN(ERROR_RESOURCE_CALL_TIMED_OUT, "A call of the resource DLL timed out."),
KNOWN(ERROR_EXCEPTION_IN_RESOURCE_CALL, "The resource DLL crashed."),
KNOWN(ERROR_CLUSTER_FAULT_DOMAIN_PARENT_NOT_FOUND, "The parent fault domain was not found."),
KNOWN(ERROR_CLUSTER_FAULT_DOMAIN_INVALID_HIERARCHY, "The fault domain cannot have this parent."),
