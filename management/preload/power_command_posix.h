#pragma once
/* Recognizes the command lines that shut Linux down, also behind sudo and its like.
 *
 * Only the programs in the system's folders count, so a test's own stub named "reboot" still runs. These functions are
 * called after vfork(), and so neither allocate nor lock. */
#include <stdbool.h>

typedef enum {
  kHarmless,
  kReboot,
  kPowerOff,
  kNotSimulated,  /* it would affect a real computer in another way, such as "systemctl suspend" or "shutdown -c" */
  kWindowsSyntax, /* "shutdown" with arguments that Linux does not have */
} PowerCommand;

/* `arguments` begins with the name of the program. With `searches`, a `file` without a slash is looked up in PATH. */
PowerCommand power_command(const char* file, bool searches, char* const* arguments);
