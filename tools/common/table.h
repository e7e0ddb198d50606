/* A table of texts with aligned columns. */
#ifndef SAMPLES_TABLE_H
#define SAMPLES_TABLE_H

#include <stddef.h>

#if defined(__cplusplus)
extern "C" {
#endif

typedef struct Table {
  size_t columns, cell_count, capacity;
  char **cells;         /* row by row */
  size_t heading_count; /* of the first cells; 0: none */
} Table;

/* The headings, and a null after the last. */
void table_begin(Table *table, const char *const *headings);

/* Without headings. */
void table_begin_plain(Table *table, size_t columns);

/* The next cell; takes the text, which was allocated, and shows it as one line without control characters. */
void table_add(Table *table, char *text);

/* Prints it indented, unless there is nothing but headings, and frees all. */
void table_end(Table *table);

#if defined(__cplusplus)
}
#endif

#endif /* SAMPLES_TABLE_H */
