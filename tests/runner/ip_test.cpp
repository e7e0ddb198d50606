#include "runner/ip.hpp"

#include <gtest/gtest.h>

namespace clus::runner {
namespace {

TEST(Ip, HasOneCanonicalText) {
  EXPECT_EQ(Ip::parse("10.0.0.1")->text(), "10.0.0.1");
  EXPECT_EQ(Ip::parse("FD00:0:0:0::0A")->text(), "fd00::a");
  EXPECT_NE(Ip::parse("0.0.0.0"), Ip::parse("::"));
}

TEST(Ip, IsNumericAndWhole) {
  for (const char* text :
       {"", "10.1", "10.0.0.256", "010.0.0.1", " 10.0.0.1", "10.0.0.1/8", "fe80::1%eth0", "localhost"})
    EXPECT_FALSE(Ip::parse(text)) << text;
  EXPECT_FALSE(Ip::parse(std::string_view("10.0.0.1\0x", 10)));
}

TEST(Ip, NextCarriesAndWrapsAround) {
  EXPECT_EQ(Ip::parse("10.0.255.255")->next(), Ip::parse("10.1.0.0"));
  EXPECT_EQ(Ip::parse("255.255.255.255")->next(), Ip::parse("0.0.0.0"));
  EXPECT_EQ(Ip::parse("fd00::ffff")->next(), Ip::parse("fd00::1:0"));
}

TEST(Subnet, HasAFirstAndALastAddress) {
  EXPECT_EQ(Subnet::parse("10.0.5.77/22")->text(), "10.0.4.0/22");
  EXPECT_EQ(Subnet::parse("10.0.5.77/22")->last(), Ip::parse("10.0.7.255"));
  EXPECT_EQ(Subnet::parse("10.0.5.77/32")->last(), Ip::parse("10.0.5.77"));
  EXPECT_EQ(Subnet::parse("fd00::1/113")->last(), Ip::parse("fd00::7fff"));
}

TEST(Subnet, NeedsAPrefixThatFits) {
  for (const char* text : {"10.0.0.0", "10.0.0.0/", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/8 ", "fd00::/129", "/8"})
    EXPECT_FALSE(Subnet::parse(text)) << text;
}

TEST(Subnet, ContainsAddressesOfItsVersionOnly) {
  EXPECT_TRUE(Subnet::parse("10.0.4.0/22")->contains(*Ip::parse("10.0.7.255")));
  EXPECT_FALSE(Subnet::parse("10.0.4.0/22")->contains(*Ip::parse("10.0.8.0")));
  EXPECT_TRUE(Subnet::parse("0.0.0.0/0")->contains(*Ip::parse("200.1.1.1")));
  EXPECT_FALSE(Subnet::parse("0.0.0.0/0")->contains(*Ip::parse("::1")));
}

}  // namespace
}  // namespace clus::runner
