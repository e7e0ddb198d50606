/* Structures, unions and enumerations have the SDK's tags, which C++ puts into the names that the linker sees. No macro
 * hides the name of such a type. Compiled as C and, by tag_test.cpp, as C++; there is nothing to run. */
#include <assert.h>

#include "resapi.h"

#if defined(__cplusplus)
#include <type_traits>
#define IS_SAME(type, other) std::is_same<type, other>::value
#else
#define IS_SAME(type, other) __builtin_types_compatible_p(type, other)
#endif

#define SDK_TAG(type, tagged) static_assert(IS_SAME(type, tagged), #type " is " #tagged)
#define EXPANDED(name) #name
#define NO_MACRO(type) static_assert(sizeof #type == sizeof EXPANDED(type), #type " is not a macro")

#include "tag_checks.inc"
