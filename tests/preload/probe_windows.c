/* A user's program. It gets a cluster library in the way that its arguments name, and prints "ours" or "system".
 * Built with PROBE_IMPORTS it imports both libraries, and with PROBE_PLUGIN it is a DLL. */
#include <clusapi.h>
#include <resapi.h>
#include <stdio.h>
#include <string.h>

typedef void (*Function)(void);

static int print_origin(HMODULE library) {
  wchar_t path[1024] = L"";
  if (!library) return printf("error %lu\n", GetLastError()), 1;
  GetModuleFileNameW(library, path, 1024);
  if (_wcsnicmp(path, L"C:\\windows\\sys", 14) == 0) return puts("system"), 0;
  const PCLUSAPI_OPEN_CLUSTER open_cluster = (PCLUSAPI_OPEN_CLUSTER)(Function)GetProcAddress(library, "OpenCluster");
  if (open_cluster && !open_cluster(L"C1")) return printf("no cluster: %lu\n", GetLastError()), 1;
  return puts("ours"), 0;
}

#if defined(PROBE_IMPORTS)
/* Reads the import slots, since the address of an imported function may be that of a stub in this module. */
static int print_imports(void) {
  extern IMAGE_DOS_HEADER __ImageBase;
  const char* const base = (const char*)&__ImageBase;
  const IMAGE_NT_HEADERS* const headers = (const void*)(base + __ImageBase.e_lfanew);
  const DWORD rva = headers->OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_IMPORT].VirtualAddress;
  int status = 0;
  if (rva >= headers->OptionalHeader.SizeOfImage) return puts("the import directory is outside the image"), 1;
  for (const IMAGE_IMPORT_DESCRIPTOR* dll = (const void*)(base + rva); dll->Name; ++dll) {
    HMODULE library = NULL;
    if (_stricmp(base + dll->Name, "clusapi.dll") != 0 && _stricmp(base + dll->Name, "resutils.dll") != 0) continue;
    GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS, *(const LPCWSTR*)(base + dll->FirstThunk), &library);
    status |= print_origin(library);
  }
  return status;
}
Function imported[] = {(Function)OpenCluster, (Function)ResUtilDupString};
#endif

#if defined(PROBE_PLUGIN)
__declspec(dllexport) int probe(void) { return print_imports(); }
#elif defined(PROBE_IMPORTS)
int main(void) { return print_imports(); }
#else
static int start(char* line, DWORD flags, void* environment) {
  STARTUPINFOA how = {.cb = sizeof how};
  PROCESS_INFORMATION child;
  DWORD status = 1;
  if (!CreateProcessA(NULL, line, NULL, NULL, TRUE, flags, environment, NULL, &how, &child))
    return printf("error %lu\n", GetLastError()), 1;
  if ((flags & CREATE_SUSPENDED) && ResumeThread(child.hThread) != 1) return puts("not suspended"), 1;
  WaitForSingleObject(child.hProcess, INFINITE);
  GetExitCodeProcess(child.hProcess, &status);
  return (int)status;
}

/* Starts a program as Git Bash does, and leaves it running with our standard output. */
static int leave_behind(char* line) {
  STARTUPINFOA how = {.cb = sizeof how, .dwFlags = STARTF_USESTDHANDLES, .hStdOutput = GetStdHandle(STD_OUTPUT_HANDLE)};
  PROCESS_INFORMATION child;
  return !CreateProcessA(NULL, line, NULL, NULL, TRUE, CREATE_BREAKAWAY_FROM_JOB, NULL, NULL, &how, &child);
}

int main(int argc, char** argv) {
  if (argc < 3) return 64;
  const char* const way = argv[1];
  if (!strcmp(way, "load")) return print_origin(LoadLibraryA(argv[2]));
  if (!strcmp(way, "system32")) return print_origin(LoadLibraryExA(argv[2], NULL, LOAD_LIBRARY_SEARCH_SYSTEM32));
  if (!strcmp(way, "plugin")) return ((int (*)(void))(Function)GetProcAddress(LoadLibraryA(argv[2]), "probe"))();
  if (!strcmp(way, "same")) {
    const HMODULE by_name = LoadLibraryA("clusapi.dll");
    return puts(LoadLibraryA(argv[2]) == by_name ? "one module" : "two modules"), 0;
  }
  if (!strcmp(way, "start")) return start(argv[2], 0, NULL);
  if (!strcmp(way, "suspended")) return start(argv[2], CREATE_SUSPENDED, NULL);
  if (!strcmp(way, "breakaway")) return start(argv[2], CREATE_BREAKAWAY_FROM_JOB, NULL);
  if (!strcmp(way, "bare")) return start(argv[2], 0, "SystemRoot=C:\\windows\0");
  if (!strcmp(way, "leave")) return leave_behind(argv[2]);
  if (!strcmp(way, "later")) Sleep(60000);
  for (int i = 2; i < argc; ++i) printf("[%s]\n", argv[i]);
  return 0;
}
#endif
