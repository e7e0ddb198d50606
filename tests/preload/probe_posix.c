/* A user's program with no path to the cluster libraries. It loads one by name, and prints its file. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <link.h>
#include <stdio.h>
#include <stdlib.h>

int main(int argc, char** argv) {
  void* const library = argc == 2 ? dlopen(argv[1], RTLD_NOW) : NULL;
  struct link_map* map = NULL;
  char path[4096];
  puts(library && dlinfo(library, RTLD_DI_LINKMAP, &map) == 0 && realpath(map->l_name, path) ? path : "not found");
  return 0;
}
