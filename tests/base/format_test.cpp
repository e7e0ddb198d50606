#include "base/format.hpp"

#include <gtest/gtest.h>

#include "base/guid_text.hpp"
#include "base/numbers.hpp"

namespace clus {
namespace {

TEST(Format, joins_empty_items_too) { EXPECT_EQ(joined({"", "b", ""}, ","), ",b,"); }

TEST(Format, converts_bytes_to_digits_and_back) {
  EXPECT_EQ(to_hex({"\x01\0\xFF", 3}), "0100ff");
  EXPECT_EQ(to_hex(""), "");
  EXPECT_EQ(to_hex("\x01\xFF", ":"), "01:ff");
  EXPECT_EQ(from_hex("01fF"), "\x01\xFF");
  for (const char* wrong : {"0", "0g", "-1"}) EXPECT_EQ(from_hex(wrong), std::nullopt) << wrong;
}

TEST(Format, writes_times_from_1601_to_9999) {
  EXPECT_EQ(utc_text(-11'644'473'600'000'000, "%FT%T"), "1601-01-01T00:00:00");
  EXPECT_EQ(utc_text(-1, "%F %T", 6), "1969-12-31 23:59:59.999999");
  EXPECT_EQ(utc_text(253'402'300'799'050'000, "%Y%m%d%H%M%S", 3), "99991231235959.050");
}

TEST(Numbers, are_the_whole_text) {
  EXPECT_EQ(read_decimal_or_hex("0X1f"), 31U);
  for (const char* wrong : {"", "0x", "0x-1", "1 ", "4294967296"}) EXPECT_FALSE(read_decimal_or_hex(wrong)) << wrong;
  EXPECT_FALSE(read_decimal_or_hex<std::int32_t>("0x-1"));
  EXPECT_EQ(stored_number("N1"), 0U);
}

TEST(GuidText, has_hyphens_and_may_have_braces) {
  const std::string guid = "01234567-89ab-cdef-0123-456789abcdef";
  EXPECT_EQ(plain_guid('{' + upper_ascii(guid) + '}'), guid);
  for (const std::string& wrong : {'{' + guid, guid + '0', '{' + guid + ')', std::string(32, '0'), std::string(36, '0'),
                                   std::string(32, '0') + "----", guid.substr(0, 35) + 'g'})
    EXPECT_EQ(plain_guid(wrong), std::nullopt) << wrong;
}

}  // namespace
}  // namespace clus
