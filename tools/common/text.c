#if !defined(_WIN32)
#define _POSIX_C_SOURCE 200809L
#endif
#include "text.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#if defined(_WIN32)
#include <io.h>
#include <shellapi.h>
#else
#include <sys/ioctl.h>
#include <unistd.h>
#endif

#define USUAL_WIDTH 80

void *allocate(size_t bytes) { return reallocate(NULL, bytes); }

void *reallocate(void *block, size_t bytes) {
  void *grown = realloc(block, bytes ? bytes : 1);
  if (!grown) {
    fputs("out of memory\n", stderr);
    exit(EXIT_FAILURE);
  }
  return grown;
}

#if defined(__GNUC__)
__attribute__((format(printf, 1, 0), nonnull(1)))
#endif
static char *format_list(const char *format, va_list arguments) {
  va_list again;
  char *result;
  int length;
  va_copy(again, arguments);
  length = vsnprintf(NULL, 0, format, arguments);
  if (length < 0) length = 0;
  result = allocate((size_t)length + 1);
  *result = 0;
  vsnprintf(result, (size_t)length + 1, format, again);
  va_end(again);
  return result;
}

char *format_text(const char *format, ...) {
  va_list arguments;
  char *result;
  va_start(arguments, format);
  result = format_list(format, arguments);
  va_end(arguments);
  return result;
}

void print_safe_line(FILE *file, const char *format, ...) {
  va_list arguments;
  char *line;
  va_start(arguments, format);
  line = format_list(format, arguments);
  va_end(arguments);
  make_one_line(line, strlen(line));
  fprintf(file, "%s\n", line);
  free(line);
}

void drop_line_end(const char *program, int *argc, char **argv) {
  char *const last = *argc > 1 ? argv[*argc - 1] : NULL;
  const size_t length = last ? strlen(last) : 0;
  if (length == 0 || last[length - 1] != '\r') return;
  last[length - 1] = 0;
  if (length == 1) argv[--*argc] = NULL;
  fprintf(stderr, "%s: warning: the carriage return at the end of the command is treated as a line ending\n", program);
}

bool read_decimal(const char *text, unsigned long least, unsigned long *number) {
  char *end = NULL;
  if (!text || *text < '0' || *text > '9') return false;
  *number = strtoul(text, &end, 10);
  return *end == 0 && *number >= least && *number < 0x7FFFFFFFul;
}

char *next_item(const char **list) {
  const char *const item = *list + strspn(*list, ", ");
  size_t length = strcspn(item, ",");
  *list = item + length;
  while (length > 0 && item[length - 1] == ' ') --length;
  return length > 0 ? format_text("%.*s", (int)length, item) : NULL;
}

bool check_arguments(const char *program, int *argc, char **argv) {
  drop_line_end(program, argc, argv);
  if (*argv) ++argv;
  while (*argv && is_utf8(*argv)) ++argv;
  if (!*argv) return true;
  print_safe_line(stderr, "%s: \"%s\" is not UTF-8; save the script, or set the terminal, as UTF-8", program, *argv);
  fprintf(stderr, "Try %s --help\n", program);
  return false;
}

static size_t columns_of(unsigned long code) {
  static const struct {
    unsigned long first, last;
    size_t columns;
  } ranges[] = {
#include "widths.inc"
  };
  size_t i;
  for (i = 0; i < sizeof ranges / sizeof *ranges && ranges[i].first <= code; ++i) {
    if (code <= ranges[i].last) return ranges[i].columns;
  }
  return 1;
}

size_t text_width(const char *text) {
  size_t width = 0;
  while (*text) width += columns_of(read_utf8(&text));
  return width;
}

void make_one_line(char *text, size_t width) {
  const char *at = text;
  char *out = text;
  while (*at) {
    const char *const begin = at;
    const unsigned long code = read_utf8(&at);
    const size_t length = (size_t)(at - begin);
    const size_t columns = is_control(code) ? 1 : columns_of(code);
    if (columns > width) break;
    width -= columns;
    if (is_control(code)) {
      *out++ = ' ';
    } else if (code == NOT_UTF8) {
      *out++ = '?';
    } else {
      memmove(out, begin, length);
      out += length;
    }
  }
  *out = 0;
}

/* Prints the first character of `*text`, and moves the pointer past that character. */
static void print_character(FILE *file, const char **text) {
  const char *const begin = *text;
  const unsigned long code = read_utf8(text);
  if (is_control(code)) fprintf(file, "\\u%04lx", code);
  else if (code == NOT_UTF8) fputs("\xEF\xBF\xBD", file);
  else fwrite(begin, 1, (size_t)(*text - begin), file);
}

void print_json_text(FILE *file, const char *text) {
  if (!text) {
    fputs("null", file);
    return;
  }
  fputc('"', file);
  while (*text) {
    if (*text == '"' || *text == '\\') fputc('\\', file);
    print_character(file, &text);
  }
  fputc('"', file);
}

void print_escaped(FILE *file, const char *text) {
  while (*text) {
    if (*text == '\n') fputc(*text++, file);
    else print_character(file, &text);
  }
}

/* ---- arguments and streams -------------------------------------------------------------------------------------- */

/* A stream remembers that a write has failed, so that nobody else has to look. */
int text_end(const char *program, int status) {
  const bool flushed = fflush(stdout) == 0;
  if (flushed && !ferror(stdout)) return status;
  fprintf(stderr, "%s: the output could not be written\n", program);
  return EXIT_FAILURE;
}

#if defined(_WIN32)

static UINT earlier_code_page;

static void restore_code_page(void) { SetConsoleOutputCP(earlier_code_page); }

void text_begin(int *argc, char ***argv) {
  int count = 0, i;
  LPWSTR *wide = CommandLineToArgvW(GetCommandLineW(), &count);
  if (wide) {
    char **texts = allocate(((size_t)count + 1) * sizeof *texts);
    for (i = 0; i < count; ++i) texts[i] = argument_in_utf8(wide[i]);
    texts[count] = NULL;
    LocalFree(wide);
    *argc = count;
    *argv = texts;
  }
  if (is_terminal(stdout) || is_terminal(stderr)) {
    earlier_code_page = GetConsoleOutputCP();
    if (SetConsoleOutputCP(CP_UTF8)) atexit(restore_code_page);
  }
  setvbuf(stdout, NULL, _IOFBF, 4096); /* a console that is given single bytes shows no character of several */
}

static HANDLE stream_handle(FILE *file) { return (HANDLE)_get_osfhandle(_fileno(file)); }

bool is_terminal(FILE *file) {
  DWORD mode;
  return GetConsoleMode(stream_handle(file), &mode) != FALSE;
}

size_t terminal_width(FILE *file) {
  CONSOLE_SCREEN_BUFFER_INFO info;
  if (!GetConsoleScreenBufferInfo(stream_handle(file), &info)) return USUAL_WIDTH;
  return (size_t)(info.srWindow.Right - info.srWindow.Left + 1);
}

#else

void text_begin(int *argc, char ***argv) {
  (void)argc; /* they are UTF-8 already */
  (void)argv;
}

bool is_terminal(FILE *file) { return isatty(fileno(file)) == 1; }

size_t terminal_width(FILE *file) {
  struct winsize size;
  if (ioctl(fileno(file), TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return USUAL_WIDTH;
  return size.ws_col;
}

#endif
