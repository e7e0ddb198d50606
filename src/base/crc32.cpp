#include "base/crc32.hpp"

#include <zlib.h>

namespace clus {

std::uint32_t crc_32(std::string_view bytes) noexcept {
  const auto* first = reinterpret_cast<const Bytef*>(bytes.data());
  if (!first) return 0;                      // of nothing; to zlib no bytes mean something else
  return static_cast<std::uint32_t>(crc32_z(0, first, bytes.size()));
}

}  // namespace clus
