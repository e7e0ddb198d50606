/* Structures, unions and enumerations have the SDK's tags, which C++ puts into the names that the linker sees. The tags
 * of 0.6.0 name the same types. Compiled as C and, by tag_test.cpp, as C++; there is nothing to run. */
#include <assert.h>

#include "resapi.h"

#if defined(__cplusplus)
#include <type_traits>
#define IS_SAME(type, other) std::is_same<type, other>::value
#else
#define IS_SAME(type, other) __builtin_types_compatible_p(type, other)
#endif

#define SDK_TAG(type, tagged) static_assert(IS_SAME(type, tagged), #type " is " #tagged)
#if defined(CLUSAPI_NO_OLD_TAGS)
#define EXPANDED(name) #name
#define OLD_TAG(type, tagged) static_assert(sizeof #type == sizeof EXPANDED(type), #type " is not a macro")
#else
#define OLD_TAG SDK_TAG
#endif

#include "tag_checks.inc"
