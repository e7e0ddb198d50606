#include "table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "text.h"

void table_begin(Table *table, const char *const *headings) {
  table_begin_plain(table, 0);
  while (headings[table->columns]) table_add(table, format_text("%s", headings[table->columns++]));
  table->heading_count = table->columns;
}

void table_begin_plain(Table *table, size_t columns) {
  table->columns = columns;
  table->cell_count = table->capacity = table->heading_count = 0;
  table->cells = NULL;
}

void table_add(Table *table, char *text) {
  if (table->cell_count == table->capacity) {
    table->capacity = table->capacity ? 2 * table->capacity : 64;
    table->cells = reallocate(table->cells, table->capacity * sizeof *table->cells);
  }
  make_one_line(text, strlen(text));
  table->cells[table->cell_count++] = text;
}

/* To be freed. */
static size_t *column_widths(const Table *table) {
  size_t *widths = allocate(table->columns * sizeof *widths), i;
  for (i = 0; i < table->columns; ++i) widths[i] = 0;
  for (i = 0; i < table->cell_count; ++i) {
    const size_t width = text_width(table->cells[i]);
    if (width > widths[i % table->columns]) widths[i % table->columns] = width;
  }
  return widths;
}

/* Spaces are counted here, because printf counts bytes. */
static void print_cells(const Table *table) {
  size_t *widths = column_widths(table), i;
  for (i = 0; i < table->cell_count; ++i) {
    const size_t column = i % table->columns;
    const bool last = column + 1 == table->columns;
    printf("%s%s", column == 0 ? "  " : "", table->cells[i]);
    if (last) {
      putchar('\n');
    } else {
      printf("%*s", (int)(widths[column] - text_width(table->cells[i]) + 2), "");
    }
  }
  free(widths);
}

void table_end(Table *table) {
  size_t i;
  if (table->cell_count > table->heading_count) print_cells(table);
  for (i = 0; i < table->cell_count; ++i) free(table->cells[i]);
  free(table->cells);
}
