/* Stands in for a program of the system: records its call in /dev/shm/calls, and prints the computer's name. */
#include <stdio.h>
#include <sys/utsname.h>

int main(int argc, char** argv) {
  FILE* const calls = fopen("/dev/shm/calls", "r+");
  if (calls) {
    fseek(calls, 0, SEEK_END);
    for (int i = 0; i < argc; ++i) fprintf(calls, "%s%c", argv[i], i + 1 < argc ? ' ' : '\n');
    fclose(calls);
  }
  struct utsname names;
  return uname(&names) != 0 || puts(names.nodename) < 0;
}
