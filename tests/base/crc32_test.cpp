#include "base/crc32.hpp"

#include <gtest/gtest.h>

#include <string>

namespace clus {
namespace {

TEST(Crc32, is_the_usual_one) {
  EXPECT_EQ(crc_32("123456789"), 0xCBF43926u);
  EXPECT_EQ(crc_32("The quick brown fox jumps over the lazy dog"), 0x414FA339u);
}

TEST(Crc32, is_that_of_the_definition_at_every_length) {
  std::string bytes;
  std::uint32_t rest = 0xFFFFFFFF;
  for (std::uint32_t i = 0; i < 600; ++i) {
    bytes += static_cast<char>(i * i * 0x9E3779B1 >> 24);
    rest ^= static_cast<unsigned char>(bytes.back());
    for (int bit = 0; bit < 8; ++bit) rest = rest >> 1 ^ ((rest & 1) != 0 ? 0xEDB88320 : 0);
    ASSERT_EQ(crc_32(bytes), ~rest) << bytes.size();
  }
}

TEST(Crc32, of_nothing_is_0) {
  EXPECT_EQ(crc_32(""), 0u);
  EXPECT_EQ(crc_32(std::string_view()), 0u);
}

}  // namespace
}  // namespace clus
