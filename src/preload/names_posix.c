/* libclusapi-preload.so: gives a Linux process the name and the domain of the computer in CLUSAPI_COMPUTER_NAME.
 * Without that variable, each function only calls that of the C library. `clusctl run` loads it into every process,
 * so it links nothing else. */
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <netdb.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "clusapi/testing.h"
#include "posix.h"

enum { kNetbiosLength = 15 };
static const char kOwnAddress[] = "127.0.1.1"; /* as in Debian's /etc/hosts */

typedef struct {
  char text[HOST_NAME_MAX + 256];
} Name;

/* An empty name: the process does not run as a node. Shells have a getenv() of their own. */
static Name own_name(void) {
  static const char kVariable[] = "CLUSAPI_COMPUTER_NAME=";
  Name name = {""};
  for (char** entry = environ; entry && *entry; ++entry) {
    if (strncmp(*entry, kVariable, sizeof kVariable - 1) != 0) continue;
    const char* const value = *entry + sizeof kVariable - 1;
    const size_t length = strcspn(value, ".\r\n");
    if (length <= HOST_NAME_MAX) memcpy(name.text, value, length);
  }
  return name;
}

static bool is_node(void) { return own_name().text[0] != 0; }

/* A DNS name has no character that JSON escapes. */
static Name own_domain(void) {
  Name domain = {""};
  void* const library = dlopen("libclusapi.so.1", RTLD_LAZY | RTLD_NODELETE);
  if (!library) return domain;
  const PCLUSAPI_TEST_OPEN open_session = FIND(library, ClusapiTestOpen);
  HCLUSTEST session = NULL;
  if (open_session && open_session(CLUSAPI_TEST_VERSION, NULL, NULL, &session) == 0) {
    const char* reply = NULL;
    FIND(library, ClusapiTestRequest)(session, NULL, "computer status", NULL, &reply);
    const char* const member = reply ? strstr(reply, "\"domain\":") : NULL;
    if (member) sscanf(member, "\"domain\":\"%254[^\"]", domain.text);
    FIND(library, ClusapiTestClose)(session);
  }
  dlclose(library);
  return domain;
}

static Name qualified_name(void) {
  Name name = own_name();
  const Name domain = own_domain();
  if (domain.text[0]) strcat(strcat(name.text, "."), domain.text);
  return name;
}

static bool is_own(const char* name) {
  const Name own = own_name();
  const size_t length = strlen(own.text);
  if (!name || length == 0 || strncasecmp(name, own.text, length) != 0) return false;
  return name[length] == 0 || (name[length] == '.' && strcasecmp(name, qualified_name().text) == 0);
}

__attribute__((constructor)) static void set_name_variable(void) {
  Name name = own_name();
  name.text[kNetbiosLength] = 0;
  for (char* letter = name.text; *letter; ++letter)
    if (*letter >= 'a' && *letter <= 'z') *letter = (char)(*letter - 'a' + 'A');
  if (name.text[0]) ORIGINAL(setenv)("COMPUTERNAME", name.text, 1);
}

/* AddressSanitizer otherwise refuses to start after any preloaded library. This one replaces no allocator. */
EXPORTED const char* __asan_default_options(void) { return "verify_asan_link_order=0"; }

EXPORTED int gethostname(char* buffer, size_t size) {
  const Name name = own_name();
  if (!name.text[0]) return ORIGINAL(gethostname)(buffer, size);
  if (memccpy(buffer, name.text, 0, size)) return 0;
  errno = ENAMETOOLONG;
  return -1;
}

EXPORTED int getdomainname(char* buffer, size_t size) {
  if (!is_node()) return ORIGINAL(getdomainname)(buffer, size);
  memccpy(buffer, own_domain().text, 0, size);
  return 0;
}

/* Allocators and sanitizers call it while they start, when dlsym() is not safe. */
EXPORTED int uname(struct utsname* names) {
  const int result = (int)syscall(SYS_uname, names);
  if (result == 0 && is_node()) memcpy(names->nodename, own_name().text, sizeof names->nodename);
  return result;
}

/* Programs resolve their own name, which no DNS server knows. */
EXPORTED int getaddrinfo(const char* name, const char* service, const struct addrinfo* hints, struct addrinfo** found) {
  const bool is_ours = !(hints && (hints->ai_flags & AI_NUMERICHOST)) && is_own(name);
  const int result = ORIGINAL(getaddrinfo)(is_ours ? kOwnAddress : name, service, hints, found);
#if defined(__GLIBC__) /* which allocates that name separately */
  char* const canonical = is_ours && result == 0 && (*found)->ai_canonname ? strdup(qualified_name().text) : NULL;
  if (canonical) {
    free((*found)->ai_canonname);
    (*found)->ai_canonname = canonical;
  }
#endif
  return result;
}

static int find_own_host(struct hostent* host, char* buffer, size_t size, struct hostent** found, int* error) {
  const size_t rest = size > sizeof(Name) ? size - sizeof(Name) : 0;
  const int result = ORIGINAL(gethostbyname_r)(kOwnAddress, host, buffer, rest, found, error);
  if (result == 0 && *found) host->h_name = strcpy(buffer + rest, qualified_name().text);
  return result;
}

EXPORTED int gethostbyname_r(const char* name, struct hostent* host, char* buffer, size_t size, struct hostent** found,
                             int* error) {
  if (is_own(name)) return find_own_host(host, buffer, size, found, error);
  return ORIGINAL(gethostbyname_r)(name, host, buffer, size, found, error);
}

EXPORTED struct hostent* gethostbyname(const char* name) {
  if (!is_own(name)) return ORIGINAL(gethostbyname)(name);
  static Name qualified;
  qualified = qualified_name();
  struct hostent* const host = ORIGINAL(gethostbyname)(kOwnAddress);
  if (host) host->h_name = qualified.text;
  return host;
}

EXPORTED int gethostbyaddr_r(const void* address, socklen_t length, int family, struct hostent* host, char* buffer,
                             size_t size, struct hostent** found, int* error) {
  const in_addr_t own = inet_addr(kOwnAddress);
  if (is_node() && family == AF_INET && length == sizeof own && memcmp(address, &own, sizeof own) == 0)
    return find_own_host(host, buffer, size, found, error);
  return ORIGINAL(gethostbyaddr_r)(address, length, family, host, buffer, size, found, error);
}
