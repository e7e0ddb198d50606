/* A resource DLL for the type "Sample File". While a resource is online, a file holds the name of its node. If the file
 * goes, the resource fails. docs/guides/resource-dlls.md shows how to build and test it.
 *
 * Private properties: Path, which is required, and WarmUpMs, the time that a start takes. */
#if !defined(_WIN32)
#define _POSIX_C_SOURCE 200809L
#endif
#include <resapi.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

typedef struct {
  LPWSTR path;
  DWORD warm_up_ms;
} Properties;

static RESUTIL_PROPERTY_ITEM property_table[] = {
    {CLUSAPI_TEXT("Path"), NULL, CLUSPROP_FORMAT_SZ, {0}, 0, 0, RESUTIL_PROPITEM_REQUIRED, offsetof(Properties, path)},
    {CLUSAPI_TEXT("WarmUpMs"), NULL, CLUSPROP_FORMAT_DWORD, {100}, 0, 600000, 0, offsetof(Properties, warm_up_ms)},
    {NULL, NULL, 0, {0}, 0, 0, 0, 0}};

typedef struct {
  RESOURCE_HANDLE handle; /* for the callbacks */
  HCLUSTER cluster;
  HRESOURCE self;
  HKEY parameters;       /* where the properties are stored */
  Properties properties; /* as they were at the last start */
  CLUS_WORKER worker;
  volatile BOOL has_file;
} Sample;

static PSET_RESOURCE_STATUS_ROUTINE set_status;
static PLOG_EVENT_ROUTINE log_event;

/* ---- what differs between the systems ------------------------------------------------------------------------- */

#if defined(_WIN32)
#include <share.h>
#define to_utf8(text, bytes, size) WideCharToMultiByte(CP_UTF8, 0, text, -1, bytes, size, NULL, NULL)
#define open_file(path, mode) _wfsopen(path, L##mode, _SH_DENYNO)
#define remove_file _wremove
#define sleep_ms Sleep
#else
static char* to_utf8(LPCWSTR text, char* bytes, size_t size) {
  size_t at = 0;
  for (; *text && at + 4 < size; ++text) {
    DWORD code = *text;
    if ((code & 0xFC00) == 0xD800 && text[1]) code = 0x10000 + ((code & 0x3FF) << 10) + (*++text & 0x3FF);
    int more = (code >= 0x80) + (code >= 0x800) + (code >= 0x10000);
    bytes[at++] = (char)(more ? 0xFF80 >> more | code >> 6 * more : code);
    while (more--) bytes[at++] = (char)(0x80 | (code >> 6 * more & 0x3F));
  }
  bytes[*text ? 0 : at] = 0; /* what does not fit is no name */
  return bytes;
}
#define open_file(path, mode) fopen(to_utf8(path, (char[4096]){0}, 4096), mode)
#define remove_file(path) remove(to_utf8(path, (char[4096]){0}, 4096))
#define sleep_ms(ms) nanosleep(&(struct timespec){0, (ms)*1000000L}, NULL)
#endif

/* ---- the work ------------------------------------------------------------------------------------------------- */

static BOOL write_file(Sample* sample) {
  WCHAR node[256];
  char line[1024] = "";
  DWORD length = 256;
  if (GetClusterResourceState(sample->self, node, &length, NULL, NULL) == ClusterResourceStateUnknown) return FALSE;
  to_utf8(node, line, sizeof line);
  FILE* file = open_file(sample->properties.path, "w");
  if (!file) return FALSE;
  sample->has_file = TRUE;
  fprintf(file, "%s\n", line);
  return fclose(file) == 0;
}

static BOOL start(Sample* sample, RESOURCE_STATUS* status) {
  LPWSTR wrong = NULL;
  const DWORD error = ResUtilGetPropertiesToParameterBlock(sample->parameters, property_table,
                                                           (LPBYTE)&sample->properties, TRUE, &wrong);
  if (error != ERROR_SUCCESS) {
    log_event(sample->handle, LOG_ERROR, CLUSAPI_TEXT("Set the property %1: error %2!u!.\n"), wrong, error);
    return FALSE;
  }
  /* Each new checkpoint gives the start another PendingTimeout. */
  for (DWORD waited = 0; waited < sample->properties.warm_up_ms; waited += 100) {
    ++status->CheckPoint;
    if (set_status(sample->handle, status) == ResourceExitStateTerminate) return FALSE;
    sleep_ms(100);
    if (ClusWorkerCheckTerminate(&sample->worker)) return FALSE;
  }
  if (write_file(sample)) return TRUE;
  log_event(sample->handle, LOG_ERROR, CLUSAPI_TEXT("%1 cannot be written.\n"), sample->properties.path);
  return FALSE;
}

static DWORD WINAPI start_on_worker(PCLUS_WORKER worker, LPVOID sample) {
  UNREFERENCED_PARAMETER(worker);
  RESOURCE_STATUS status = {ClusterResourceOnlinePending, 0, 0, NULL};
  status.ResourceState = start(sample, &status) ? ClusterResourceOnline : ClusterResourceFailed;
  set_status(((Sample*)sample)->handle, &status);
  return ERROR_SUCCESS;
}

/* ---- the entry points ----------------------------------------------------------------------------------------- */

static void WINAPI SampleClose(RESID id) {
  Sample* sample = id;
  ResUtilFreeParameterBlock((LPBYTE)&sample->properties, NULL, property_table);
  if (sample->parameters) ClusterRegCloseKey(sample->parameters);
  if (sample->self) CloseClusterResource(sample->self);
  if (sample->cluster) CloseCluster(sample->cluster);
  free(sample);
}

static RESID WINAPI SampleOpen(LPCWSTR name, HKEY key, RESOURCE_HANDLE handle) {
  Sample* sample = calloc(1, sizeof *sample);
  if (!sample) return NULL;
  sample->handle = handle;
  sample->cluster = OpenCluster(NULL);
  if (sample->cluster) sample->self = OpenClusterResource(sample->cluster, name);
  const DWORD error =
      sample->self ? (DWORD)ClusterRegOpenKey(key, CLUSAPI_TEXT("Parameters"), KEY_ALL_ACCESS, &sample->parameters)
                   : GetLastError();
  if (error == ERROR_SUCCESS) return sample;
  SampleClose(sample);
  SetLastError(error);
  return NULL;
}

/* An entry point has 300 ms, so a worker does the start. */
static DWORD WINAPI SampleOnline(RESID id, LPHANDLE event) {
  UNREFERENCED_PARAMETER(event);
  Sample* sample = id;
  const DWORD error = ClusWorkerCreate(&sample->worker, start_on_worker, sample);
  return error == ERROR_SUCCESS ? ERROR_IO_PENDING : error;
}

/* It may come at any time, also twice. */
static void WINAPI SampleTerminate(RESID id) {
  Sample* sample = id;
  ClusWorkerTerminate(&sample->worker);
  if (sample->has_file) remove_file(sample->properties.path);
  sample->has_file = FALSE;
}

static DWORD WINAPI SampleOffline(RESID id) {
  SampleTerminate(id);
  return ERROR_SUCCESS;
}

static BOOL WINAPI SampleIsAlive(RESID id) {
  Sample* sample = id;
  FILE* file = open_file(sample->properties.path, "r");
  if (!file) log_event(sample->handle, LOG_ERROR, CLUSAPI_TEXT("%1 is gone.\n"), sample->properties.path);
  return file && fclose(file) == 0;
}

static BOOL WINAPI SampleLooksAlive(RESID id) { return SampleIsAlive(id); /* which is quick enough here */ }

static DWORD WINAPI SampleControl(RESID id, DWORD code, PVOID in, DWORD in_size, PVOID out, DWORD room, LPDWORD size) {
  Sample* sample = id;
  DWORD error = ERROR_INVALID_FUNCTION, needed = 0; /* which asks for the cluster's default */
  *size = 0;
  if (code == CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES) {
    error = ResUtilGetAllProperties(sample->parameters, property_table, out, room, size, &needed);
  } else if (code == CLUSCTL_RESOURCE_ENUM_PRIVATE_PROPERTIES) {
    error = ResUtilEnumProperties(property_table, out, room, size, &needed);
  } else if (code == CLUSCTL_RESOURCE_VALIDATE_PRIVATE_PROPERTIES) {
    error = ResUtilVerifyPropertyTable(property_table, NULL, FALSE, in, in_size, NULL);
  } else if (code == CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES) {
    error = ResUtilSetPropertyTable(sample->parameters, property_table, NULL, FALSE, in, in_size, NULL);
    if (error == ERROR_SUCCESS && sample->has_file) error = ERROR_RESOURCE_PROPERTIES_STORED; /* for the next start */
  }
  if (error == ERROR_MORE_DATA) *size = needed;
  return error;
}

static DWORD WINAPI SampleTypeControl(LPCWSTR type, DWORD code, PVOID in, DWORD in_size, PVOID out, DWORD room,
                                      LPDWORD size) {
  (void)type, (void)in, (void)in_size;
  if (code != CLUSCTL_RESOURCE_TYPE_GET_PRIVATE_RESOURCE_PROPERTY_FMTS) return ERROR_INVALID_FUNCTION;
  DWORD needed = 0;
  const DWORD error = ResUtilGetPropertyFormats(property_table, out, room, size, &needed);
  if (error == ERROR_MORE_DATA) *size = needed;
  return error;
}

static CLRES_V1_FUNCTION_TABLE(function_table, CLRES_VERSION_V1_00, Sample, NULL, NULL, SampleControl,
                               SampleTypeControl);

CLUSAPI_RESOURCE_EXPORT DWORD WINAPI Startup(LPCWSTR type, DWORD min_version, DWORD max_version,
                                             PSET_RESOURCE_STATUS_ROUTINE status_routine,
                                             PLOG_EVENT_ROUTINE log_routine, PCLRES_FUNCTION_TABLE* table) {
  UNREFERENCED_PARAMETER(type);
  if (min_version > CLRES_VERSION_V1_00 || max_version < CLRES_VERSION_V1_00) return ERROR_REVISION_MISMATCH;
  set_status = status_routine;
  log_event = log_routine;
  *table = &function_table;
  return ERROR_SUCCESS;
}
