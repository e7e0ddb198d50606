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

#define REPLACEMENT 0xFFFDul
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

/* ---- one code point at a time: each moves its pointer past what it has read or written --------------------------- */

static unsigned long read_utf16(const WCHAR **at) {
  const unsigned long unit = (unsigned short)*(*at)++;
  const unsigned long next = unit ? (unsigned short)**at : 0;
  if (unit < 0xD800 || unit > 0xDFFF) return unit;
  if (unit > 0xDBFF || next < 0xDC00 || next > 0xDFFF) return REPLACEMENT;
  ++*at;
  return 0x10000 + ((unit - 0xD800) << 10) + (next - 0xDC00);
}

static unsigned long read_utf8(const char **at) {
  static const unsigned long least[] = {0, 0x80, 0x800, 0x10000};
  const unsigned char *byte = (const unsigned char *)*at;
  const int more = *byte < 0x80 ? 0 : *byte < 0xC0 ? -1 : *byte < 0xE0 ? 1 : *byte < 0xF0 ? 2 : *byte < 0xF8 ? 3 : -1;
  unsigned long code = more > 0 ? *byte & (0x3Fu >> more) : *byte;
  int i;
  ++*at;
  if (more < 0) return REPLACEMENT;
  for (i = 1; i <= more; ++i) {
    if ((byte[i] & 0xC0) != 0x80) return REPLACEMENT; /* also the terminator, which stays to be read */
    code = code << 6 | (byte[i] & 0x3Fu);
    ++*at;
  }
  if (code < least[more] || code > 0x10FFFF || (code >= 0xD800 && code <= 0xDFFF)) return REPLACEMENT;
  return code;
}

static void write_utf8(char **at, unsigned long code) {
  const int more = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  static const unsigned char lead[] = {0, 0xC0, 0xE0, 0xF0};
  int i;
  *(*at)++ = (char)(lead[more] | code >> (6 * more));
  for (i = more - 1; i >= 0; --i) *(*at)++ = (char)(0x80 | (code >> (6 * i) & 0x3F));
}

static void write_utf16(WCHAR **at, unsigned long code) {
  if (code >= 0x10000) {
    *(*at)++ = (WCHAR)(0xD800 + ((code - 0x10000) >> 10));
    code = 0xDC00 + ((code - 0x10000) & 0x3FF);
  }
  *(*at)++ = (WCHAR)code;
}

/* ---- whole texts ---------------------------------------------------------------------------------------------- */

char *to_utf8(const WCHAR *text) {
  size_t cch = 0;
  char *result, *out;
  if (!text) return NULL;
  while (text[cch]) ++cch;
  out = result = allocate(3 * cch + 1);
  while (*text) write_utf8(&out, read_utf16(&text));
  *out = 0;
  return result;
}

WCHAR *to_utf16(const char *text) {
  WCHAR *result, *out;
  if (!text) return NULL;
  out = result = allocate((strlen(text) + 1) * sizeof *result);
  while (*text) write_utf16(&out, read_utf8(&text));
  *out = 0;
  return result;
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

/* Whether the code point that was read at `begin` only stands for bytes that are not UTF-8. */
static bool is_malformed(unsigned long code, const char *begin) {
  return code == REPLACEMENT && strncmp(begin, "\xEF\xBF\xBD", 3) != 0;
}

bool is_utf8(const char *text) {
  while (*text) {
    const char *const begin = text;
    if (is_malformed(read_utf8(&text), begin)) return false;
  }
  return true;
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

bool is_control(unsigned long code) {
  return code < 0x20 || (code >= 0x7F && code < 0xA0) || code == 0x061C || code == 0x200E || code == 0x200F ||
         (code >= 0x2028 && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069);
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
    } else if (is_malformed(code, begin)) {
      *out++ = '?';
    } else {
      memmove(out, begin, length);
      out += length;
    }
  }
  *out = 0;
}

static void print_code(FILE *file, unsigned long code) {
  char bytes[5] = {0}, *end = bytes;
  if (is_control(code)) {
    fprintf(file, "\\u%04lx", code);
    return;
  }
  write_utf8(&end, code);
  fputs(bytes, file);
}

void print_json_text(FILE *file, const char *text) {
  if (!text) {
    fputs("null", file);
    return;
  }
  fputc('"', file);
  while (*text) {
    const unsigned long code = read_utf8(&text);
    if (code == '"' || code == '\\') fputc('\\', file);
    print_code(file, code);
  }
  fputc('"', file);
}

void print_escaped(FILE *file, const char *text) {
  while (*text) {
    const unsigned long code = read_utf8(&text);
    if (code == '\n') fputc('\n', file);
    else print_code(file, code);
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

/* Half a pair of surrogates becomes a byte that is no UTF-8, so that the argument is refused and not changed. */
static char *argument_in_utf8(const WCHAR *text) {
  char *const result = allocate(3 * wcslen(text) + 1), *out = result;
  while (*text) {
    const bool is_replacement = *text == REPLACEMENT;
    const unsigned long code = read_utf16(&text);
    if (code == REPLACEMENT && !is_replacement)
      *out++ = '\xFF';
    else
      write_utf8(&out, code);
  }
  *out = 0;
  return result;
}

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
