#include "code_names.h"

#include "further_codes.h"

typedef struct Named {
  uint32_t number;
  char name[80]; /* an array, because pointers would need relocation whenever the library is loaded */
} Named;

#define NAMED(code) \
  { (uint32_t)(code), #code }
static const Named errors[] = {
#include "named_codes.inc"
};

static const Named phases[] = {
#include "named_phases.inc"
};

static const char* name_in(const Named* table, size_t count, uint32_t number) {
  for (size_t i = 0; i < count; ++i)
    if (table[i].number == number) return table[i].name;
  return NULL;
}

static const char* name_at(const Named* table, size_t count, size_t index, uint32_t* number) {
  if (index >= count) return NULL;
  *number = table[index].number;
  return table[index].name;
}

enum { kErrors = sizeof errors / sizeof *errors, kPhases = sizeof phases / sizeof *phases };

const char* error_name(uint32_t code) { return name_in(errors, kErrors, code); }
const char* name_of_phase(uint32_t phase) { return name_in(phases, kPhases, phase); }
const char* error_name_at(size_t index, uint32_t* code) { return name_at(errors, kErrors, index, code); }
const char* phase_name_at(size_t index, uint32_t* phase) { return name_at(phases, kPhases, index, phase); }
