#pragma once
/* Looks up names in the hosts file, where a test may override a simulated node's address. Only loopback entries count,
 * because other addresses may be production servers. */
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

enum { kAddressSize = sizeof "127.255.255.255" };

static inline bool is_ipv4_loopback(const char* text, size_t length) {
  return length < kAddressSize && strncmp(text, "127.", 4) == 0 && strspn(text, "0123456789.") == length;
}

static inline int lower_ascii(int letter) { return letter >= 'A' && letter <= 'Z' ? letter - 'A' + 'a' : letter; }

static inline bool lists_name(const char* words, const char* name) {
  for (size_t length = 0; *words; words += length) {
    words += strspn(words, " \t");
    length = strcspn(words, " \t");
    size_t same = 0;
    while (same < length && lower_ascii(words[same]) == lower_ascii(name[same])) ++same;
    if (length != 0 && same == length && name[same] == 0) return true;
  }
  return false;
}

/* Copies the first IPv4 loopback address that the file `hosts` lists for `name`, and returns whether one was found.
 * Closes `hosts`, which may be NULL. */
static inline bool find_loopback_entry(FILE* hosts, const char* name, char address[kAddressSize]) {
  if (!hosts) return false;
  bool is_found = false;
  for (char line[4096]; !is_found && fgets(line, sizeof line, hosts);) {
    line[strcspn(line, "#\r\n")] = 0;
    const char* const first = line + strspn(line, " \t");
    const size_t length = strcspn(first, " \t");
    is_found = is_ipv4_loopback(first, length) && lists_name(first + length, name);
    if (is_found) snprintf(address, kAddressSize, "%.*s", (int)length, first);
  }
  fclose(hosts);
  return is_found;
}
