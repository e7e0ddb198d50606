/* A service that does nothing until it is stopped. With the argument "fail" it gives up while it starts. With the name
 * of an event it stops only when that is set. */
#include <string.h>
#include <windows.h>

static HANDLE stop;
static BOOL fails, stays;

static void WINAPI control(DWORD code) {
  if (code == SERVICE_CONTROL_STOP && !stays) SetEvent(stop);
}

static void WINAPI serve(DWORD count, LPSTR* words) {
  SERVICE_STATUS status = {SERVICE_WIN32_OWN_PROCESS, SERVICE_RUNNING, SERVICE_ACCEPT_STOP, 0, 0, 0, 0};
  const SERVICE_STATUS_HANDLE handle = RegisterServiceCtrlHandlerA(count > 0 ? words[0] : "", control);
  if (fails) status.dwCurrentState = SERVICE_START_PENDING;
  if (SetServiceStatus(handle, &status)) WaitForSingleObject(stop, fails ? 500 : 120000);
  status.dwCurrentState = SERVICE_STOPPED;
  SetServiceStatus(handle, &status);
}

int main(int count, char** words) {
  const SERVICE_TABLE_ENTRYA table[] = {{words[0], serve}, {NULL, NULL}};
  fails = count > 1 && strcmp(words[1], "fail") == 0;
  stays = count > 1 && !fails;
  stop = CreateEventA(NULL, TRUE, FALSE, stays ? words[1] : NULL);
  return !StartServiceCtrlDispatcherA(table);
}
