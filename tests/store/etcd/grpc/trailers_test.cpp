#include "store/etcd/grpc/trailers.hpp"

#include <gtest/gtest.h>

namespace clus::store::etcd::grpc {
namespace {

using namespace std::string_literals;

const std::string kStatusField = "\x40\x0Bgrpc-status\x02"s + "14", kMessageName = "\0\x0Cgrpc-message"s;

TEST(Trailers, are_found_among_other_fields) {
  const std::string table_size = "\x20", status_200 = "\x88", content_type = "\x0F\x10\x01x";
  const Refusal end = read_trailers(table_size + status_200 + content_type + kStatusField + kMessageName + "\x04gone");
  EXPECT_EQ(end.code, 14);
  EXPECT_EQ(end.text, "gone");
}

TEST(Trailers, may_be_long) {
  EXPECT_EQ(read_trailers(kMessageName + "\x7F\xAD\x01" + std::string(300, 'a')).text, std::string(300, 'a'));
}

TEST(Trailers, may_have_every_printable_character_in_the_code_of_huffman) {
  std::string all;
  for (char each = ' '; each <= '~'; ++each) all += each;
  const std::string as_nghttp2_codes_them =
      "\x53\xF8\xFE\x7F\xEB\xFF\x2A\xFC\x7F\xAF\xEB\xFB\xF9\xFF\x7F\x4B\x2E\xC0\x02\x26\x5A\x6D\xC7\x5E\x7E\xE7\xDF"
      "\xFF\xC8\x3F\xEF\xFC\xFF\xD4\x37\x6F\x5F\xC1\x87\x16\x3C\x99\x73\x67\xD1\xA7\x56\xBD\x9B\x77\x6F\xE1\xC7\x97"
      "\xE7\x3F\xDF\xFD\xFF\xFF\x0F\xFE\x7F\xF9\x17\xFF\xD1\xC6\x49\x0B\x2C\xD3\x9B\xA7\x5A\x29\xA8\xF5\xF6\xB1\x09"
      "\xB7\xBF\x8F\x3E\xBD\xFF\xFE\xFF\x9F\xFE\xFF\xF7"s;
  const auto size = static_cast<char>(0x80 | as_nghttp2_codes_them.size());
  EXPECT_EQ(read_trailers(kMessageName + size + as_nghttp2_codes_them).text, all);
}

TEST(Trailers, that_are_damaged_have_no_code) {
  for (const std::string& rest :
       {"\0"s, kMessageName, kMessageName + "\x05gone", kMessageName + "\x84\xFF\xFF\xFF\xFF", std::string(20, '\xFF')})
    EXPECT_EQ(read_trailers(kStatusField + rest).code, 0);
}

}  // namespace
}  // namespace clus::store::etcd::grpc
