/* Prints the microseconds that it takes to open a key below HKLM, read a string and close the key. See hooks.py.
   Arguments: KEY VALUE */
#include <stdio.h>
#include <windows.h>

int main(int argc, char** argv) {
  enum { kReads = 3000 };
  if (argc != 3) return 2;
  HKEY cluster = NULL; /* while it is open, each hook has to search the simulated keys */
  const BOOL is_node = RegOpenKeyExW(HKEY_LOCAL_MACHINE, L"Cluster", 0, KEY_READ, &cluster) == ERROR_SUCCESS;
  LARGE_INTEGER begin, end, per_second;
  QueryPerformanceFrequency(&per_second);
  QueryPerformanceCounter(&begin);
  for (int i = 0; i < kReads; ++i) {
    char text[100];
    DWORD cb = sizeof text;
    if (RegGetValueA(HKEY_LOCAL_MACHINE, argv[1], argv[2], RRF_RT_REG_SZ, NULL, text, &cb) != ERROR_SUCCESS) return 1;
  }
  QueryPerformanceCounter(&end);
  printf("%s %f\n", is_node ? "node" : "plain",
         1e6 * (double)(end.QuadPart - begin.QuadPart) / (double)per_second.QuadPart / kReads);
  return 0;
}
