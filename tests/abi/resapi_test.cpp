#include "resapi_test.c"
