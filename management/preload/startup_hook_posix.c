// Keeps the startup hook of the PowerShell module away from Wine. To .NET for Windows, a Linux path is not an absolute
// one, so no .NET program would start. clusctl.exe sets the variable again for its own children.
#include <errno.h>
#include <stdlib.h>
#include <string.h>

__attribute__((constructor)) static void hide_startup_hook_from_wine(void) {
  const char* const program = program_invocation_short_name;
  if (strcmp(program, "wine") != 0 && strcmp(program, "wine64") != 0) return;
  const char* const hooks = getenv("DOTNET_STARTUP_HOOKS");
  if (hooks && hooks[0] == '/') unsetenv("DOTNET_STARTUP_HOOKS");
}
