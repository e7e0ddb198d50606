// Hides the PowerShell module's .NET startup hook from Wine. .NET for Windows rejects a Linux path as not absolute, so
// no .NET program would start. clusctl.exe sets DOTNET_STARTUP_HOOKS again for its own children.
#include <errno.h>
#include <stdlib.h>
#include <string.h>

__attribute__((constructor)) static void hide_startup_hook_from_wine(void) {
  const char* const program = program_invocation_short_name;
  if (strcmp(program, "wine") != 0 && strcmp(program, "wine64") != 0) return;
  const char* const hooks = getenv("DOTNET_STARTUP_HOOKS");
  if (hooks && hooks[0] == '/') unsetenv("DOTNET_STARTUP_HOOKS");
}
