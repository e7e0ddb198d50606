#pragma once
// A precise sleep. On Windows, Sleep() and the standard library round short times up to 16 ms. MinGW's
// std::this_thread::sleep_for() also leaks memory each time the library is unloaded.
#include <cstdint>

namespace clus {

void sleep_us(std::int64_t us) noexcept;

}  // namespace clus
