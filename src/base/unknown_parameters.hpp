#pragma once
// CLUS_PARAMETERS(Name) is the parameter list of an export without a public prototype. Its size matters only on x86,
// where a function removes its arguments from the stack. api/exports.cmake generates the lists.

#if defined(_WIN32) && !defined(_WIN64)
#include "stack_parameters.hpp"
#define CLUS_PARAMETERS(Name) (CLUS_PARAMETERS_OF_##Name)
#else
#define CLUS_PARAMETERS(Name) ()
#endif
