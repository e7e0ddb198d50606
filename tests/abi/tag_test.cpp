#include "tag_test.c"  // NOLINT(bugprone-suspicious-include)
