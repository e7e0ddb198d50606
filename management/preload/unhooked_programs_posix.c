#include "unhooked_programs_posix.h"

#include <fcntl.h>
#include <link.h>
#include <string.h>
#include <unistd.h>

bool bypasses_c_library(const char* program) {
  static const char kGoNote[] = "\4\0\0\0Go\0"; /* the type and owner of Go's build ID */
  char start[8192] = "";                        /* has the program headers and the notes */
  const int file = open(program, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return false;
  const bool is_elf = read(file, start, sizeof start) > 0 && memcmp(start, ELFMAG, SELFMAG) == 0;
  close(file);
  if (!is_elf) return false;
  ElfW(Ehdr) header;
  memcpy(&header, start, sizeof header);
  bool has_loader = false;
  for (size_t i = 0, at = header.e_phoff; i < header.e_phnum && at < sizeof start - sizeof(ElfW(Phdr)); ++i) {
    ElfW(Phdr) part;
    memcpy(&part, start + at, sizeof part);
    has_loader |= part.p_type == PT_INTERP;
    at += header.e_phentsize;
  }
  return !has_loader || memmem(start, sizeof start, kGoNote, sizeof kGoNote);
}
