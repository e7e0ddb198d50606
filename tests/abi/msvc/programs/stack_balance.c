// For x86: calls each function of calls.inc with zeros, and checks that it removes exactly these from the stack.
#include <stdio.h>

#define CALL(Name, bytes)                              \
  {                                                    \
    struct Arguments {                                 \
      int words[(bytes) / 4];                          \
    } zeros = {{0}};                                   \
    int __stdcall Name(struct Arguments);              \
    void *before, *after;                              \
    __asm__ volatile("movl %%esp, %0" : "=r"(before)); \
    Name(zeros);                                       \
    __asm__ volatile("movl %%esp, %0" : "=r"(after));  \
    if (before != after) return puts(#Name), 1;        \
  }

int main(void) {
#include "calls.inc"
  return 0;
}
