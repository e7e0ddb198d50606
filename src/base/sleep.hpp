#pragma once
// A sleep of less than the 16 ms that Sleep() and the standard library take on Windows for any short time.
// MinGW's std::this_thread::sleep_for() also leaks memory each time that the library is unloaded.
#include <cstdint>

namespace clus {

void sleep_us(std::int64_t us) noexcept;

}  // namespace clus
