// Replaces the startup code of Visual C++ for a console program.
#include <process.h>
#include <stdlib.h>

int main(int argc, char** argv);

void mainCRTStartup(void) {
  _configure_narrow_argv(_crt_argv_unexpanded_arguments);
  exit(main(__argc, __argv));
}
