#include "store/remote/wire.hpp"

#include <gtest/gtest.h>

#include <random>

namespace clus::store::remote {
namespace {

const TxnRequest kRequest{300,
                          {.guards = {{.key = "g", .number = 2}},
                           .then = {Put{"k", "v"}, Delete{"a", "b"}},
                           .otherwise = {Range{"r", "", 1, true}}}};

TEST(Wire, keeps_its_form_for_older_libraries) {
  using namespace std::string_literals;
  EXPECT_EQ(to_wire(kRequest),
            "\xAC\2"
            "\1\1g\0\1\0\2\0"
            "\2\0\1k\1v\1\1a\1b"
            "\1\2\1r\0\1\1\0\0"s);
}

TEST(Wire, refuses_what_is_cut_off_too_long_or_out_of_range) {
  const std::string bytes = to_wire(kRequest);
  for (std::size_t size = 0; size < bytes.size(); ++size)
    EXPECT_FALSE(from_wire<TxnRequest>(bytes.substr(0, size))) << size;
  EXPECT_FALSE(from_wire<TxnRequest>(bytes + '\0'));
  EXPECT_FALSE(from_wire<TxnRequest>(bytes, 1));
  EXPECT_FALSE(from_wire<Guard::Cmp>("\4"));
  EXPECT_FALSE(from_wire<bool>("\2"));
  EXPECT_FALSE(from_wire<Response>("\3"));
}

TEST(Wire, makes_no_more_of_damaged_bytes_than_they_hold) {
  std::mt19937 random(1);
  for (int i = 0; i < 20'000; ++i) {
    std::string bytes = to_wire(kRequest);
    for (int k = 0; k <= i % 3; ++k) bytes[random() % bytes.size()] = static_cast<char>(random());
    if (const auto request = from_wire<TxnRequest>(bytes)) {
      ASSERT_LE(to_wire(*request).size(), bytes.size());
    }
  }
}

}  // namespace
}  // namespace clus::store::remote
