#pragma once
// Reads the debug information that MinGW leaves in a program: COFF symbols, and line tables of DWARF 2 to 5.
//
// Windows' DbgHelp reads no DWARF, and Wine 8's DbgHelp does not read version 5, which is gcc's default. The image may
// be damaged, so every read is bounds-checked. Sources: Microsoft, "PE Format"; DWARF 5, section 6.2.
#include <cstdint>
#include <string>
#include <string_view>

namespace clusctl::explore {

struct SourcePlace {
  std::string caller{}, file{};
  unsigned long line = 0;
};

// Returns the function, file and line at `offset` from the base of the loaded image. `image` holds the contents of the
// PE file. Unknown parts stay empty.
SourcePlace place_in_mingw_image(std::string_view image, std::uint64_t offset);

}  // namespace clusctl::explore
