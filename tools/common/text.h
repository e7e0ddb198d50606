/* Text of the samples: UTF-8 within the program and on its streams, UTF-16 towards the cluster API. */
#ifndef SAMPLES_TEXT_H
#define SAMPLES_TEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "clusapi.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* First call of main: the arguments become UTF-8, and a Windows console shows UTF-8 until the program ends. */
void text_begin(int *argc, char ***argv);

/* Last call of main: the exit status, or 1 with a word on stderr when some of the output could not be written. */
int text_end(const char *program, int status);

/* malloc and realloc that end the program when there is no memory. */
void *allocate(size_t bytes);
void *reallocate(void *block, size_t bytes);

/* The other encoding, to be freed. What is malformed becomes U+FFFD; null stays null. */
char *to_utf8(const WCHAR *text);
WCHAR *to_utf16(const char *text);

/* Converts an argument. Half a surrogate pair yields text that is not UTF-8, so the argument is refused, not changed. */
char *argument_in_utf8(const WCHAR *text);

/* Returns the code point at `*text`, or NOT_UTF8 for an invalid byte, and moves the pointer past what was read. */
#define NOT_UTF8 0x110000ul
unsigned long read_utf8(const char **text);

/* printf into memory, to be freed. */
#if defined(__GNUC__)
__attribute__((format(printf, 1, 2), nonnull(1)))
#endif
char *format_text(const char *format, ...);

/* Prints one line and its end. Arguments of the user may be in it: it is made safe as by make_one_line. */
#if defined(__GNUC__)
__attribute__((format(printf, 2, 3), nonnull(2)))
#endif
void print_safe_line(FILE *file, const char *format, ...);

/* Whether all bytes are UTF-8. */
bool is_utf8(const char *text);

/* Takes away the carriage return that a script with the line ends of Windows leaves at the last argument, and says so. */
void drop_line_end(const char *program, int *argc, char **argv);

/* Does that, and returns whether all arguments are UTF-8. If one is not, says so on stderr: it would become another name. */
bool check_arguments(const char *program, int *argc, char **argv);

/* Reads a decimal number from `least` to 2147483646. Returns false for anything else, also for null. */
bool read_decimal(const char *text, unsigned long least, unsigned long *number);

/* Finds the next item of a list with commas, without the blanks around it, and moves `*list` behind it. Empty items are left
 * out. Returns the item, to be freed; null after the last. */
char *next_item(const char **list);

/* The columns that text takes on a terminal: two for a Chinese letter, none for an accent that combines. */
size_t text_width(const char *text);

/* Whether a code point could command a terminal or turn the direction of the text around it: the control characters of
 * ASCII and of Unicode, the ends of lines and paragraphs, and the direction marks. */
bool is_control(unsigned long code);

/* Makes text safe to print, in place: each such character becomes a blank, a byte that is no UTF-8 a question mark, and what
 * lies beyond so many columns is cut off. */
void make_one_line(char *text, size_t width);

/* A JSON string with its quotes and those characters as escapes; null becomes null. */
void print_json_text(FILE *file, const char *text);

/* JSON, or another text with such escapes, in which those characters stand only within strings; line feeds stay. */
void print_escaped(FILE *file, const char *text);

/* Whether somebody looks at the stream, and the columns of the window if so. */
bool is_terminal(FILE *file);
size_t terminal_width(FILE *file);

#if defined(__cplusplus)
}
#endif

#endif /* SAMPLES_TEXT_H */
