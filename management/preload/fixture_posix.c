/* Guards the direct children of a test fixture's own process, which has started without this library. The fixture loads
 * the library with dlopen(), and clusapi_guard_children() points the process's imports of the exec functions at the
 * hooks of power_posix.c. A module that is loaded during the test keeps its imports. */
#include <link.h>
#include <stdint.h>
#include <sys/mman.h>
#include <unistd.h>

#include "posix.h"

#if defined(__LP64__)
#define SYMBOL_OF ELF64_R_SYM
#else
#define SYMBOL_OF ELF32_R_SYM
#endif

static const char* const kStarters[] = {"clone",    "execl",  "execle",  "execlp",  "execv",       "execve",
                                        "execveat", "execvp", "execvpe", "fexecve", "posix_spawn", "posix_spawnp"};
enum { kStarterCount = sizeof kStarters / sizeof *kStarters };

typedef struct {
  const struct dl_phdr_info* module;
  const ElfW(Sym) * symbols;
  const char* names;
  uintptr_t read_only_begin, read_only_end; /* the pages that the loader has protected after relocating them */
  void* const* functions;                   /* what the module is to call for each of kStarters */
} Imports;

/* NOLINTBEGIN(performance-no-int-to-ptr): ELF has addresses as numbers */
static void redirect_imports(const Imports* imports, uintptr_t table, size_t size) {
  const uintptr_t page_size = (uintptr_t)getpagesize();
  for (const ElfW(Rela)* each = (const ElfW(Rela)*)table; table && (uintptr_t)each < table + size; ++each) {
    const char* const name = imports->names + imports->symbols[SYMBOL_OF(each->r_info)].st_name;
    size_t starter = *name == 'c' || *name == 'e' || *name == 'f' || *name == 'p' ? 0 : kStarterCount;
    while (starter != kStarterCount && strcmp(name, kStarters[starter]) != 0) ++starter;
    if (starter == kStarterCount) continue;
    const uintptr_t slot = imports->module->dlpi_addr + each->r_offset, page = slot & -page_size;
    const bool is_protected =
        page >= (imports->read_only_begin & -page_size) && page < (imports->read_only_end & -page_size);
    if (is_protected && mprotect((void*)page, page_size, PROT_READ | PROT_WRITE) != 0) continue;
    *(void**)slot = imports->functions[starter];
    if (is_protected) mprotect((void*)page, page_size, PROT_READ);
  }
}

static int redirect_module(struct dl_phdr_info* module, size_t size, void* functions) {
  (void)size;
  Imports imports = {.module = module, .functions = (void* const*)functions};
  const ElfW(Dyn)* entry = NULL;
  for (const ElfW(Phdr)* part = module->dlpi_phdr; part != module->dlpi_phdr + module->dlpi_phnum; ++part) {
    if (part->p_type == PT_DYNAMIC) entry = (const ElfW(Dyn)*)(module->dlpi_addr + part->p_vaddr);
    if (part->p_type != PT_GNU_RELRO) continue;
    imports.read_only_begin = module->dlpi_addr + part->p_vaddr;
    imports.read_only_end = imports.read_only_begin + part->p_memsz;
  }
  uintptr_t values[DT_NUM] = {0};
  for (; entry && entry->d_tag != DT_NULL; ++entry)
    if (entry->d_tag < DT_NUM) values[entry->d_tag] = entry->d_un.d_val;
  /* Skip a module whose addresses the loader has not made absolute, such as the kernel's. */
  if (values[DT_SYMTAB] <= module->dlpi_addr) return 0;
  imports.symbols = (const ElfW(Sym)*)values[DT_SYMTAB];
  imports.names = (const char*)values[DT_STRTAB];
  if (values[DT_PLTREL] == DT_RELA) redirect_imports(&imports, values[DT_JMPREL], values[DT_PLTRELSZ]);
  redirect_imports(&imports, values[DT_RELA], values[DT_RELASZ]);
  return 0;
}
/* NOLINTEND(performance-no-int-to-ptr) */

/* Turns the guard on if `library` is the handle of this library, or off if it is null. */
EXPORTED void clusapi_guard_children(void* library) {
  if (is_preloaded()) return;
  /* Look the functions up first, because dlsym() during dl_iterate_phdr() can deadlock with another thread's dlopen(). */
  void* functions[kStarterCount];
  for (size_t i = 0; i < kStarterCount; ++i) functions[i] = dlsym(library ? library : RTLD_NEXT, kStarters[i]);
  dl_iterate_phdr(redirect_module, (void*)functions);
}

bool is_preloaded(void) { return FIND(dlopen(NULL, RTLD_LAZY), clusapi_guard_children) == clusapi_guard_children; }
