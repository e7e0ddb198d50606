#pragma once
/* Asks the library about a name, which alone knows whether it is simulated. The library is loaded at the first question. */
#include <netinet/in.h>
#include <stdbool.h>

enum { kNameSize = 512 };

typedef struct {
  bool is_simulated; /* false also if the library cannot answer */
  char full_name[kNameSize], domain[kNameSize];
  char loopback[INET_ADDRSTRLEN];
} Host;

/* `name` may be an address. An empty one means the computer of this process. It keeps errno. */
Host look_up_host(const char* name);
