#include "host/contract/log_format.hpp"

#include <gtest/gtest.h>

namespace clus::host {
namespace {

std::uint64_t address(const void* text) { return reinterpret_cast<std::uintptr_t>(text); }

// Fails if the format takes more or fewer arguments than these.
Formatted filled_with(std::u16string_view format, const std::vector<std::uint64_t>& arguments) {
  std::size_t taken = 0;
  Formatted formatted = format_event(format, [&](bool) { return arguments.at(taken++); });
  EXPECT_EQ(taken, arguments.size());
  return formatted;
}

TEST(LogFormat, FillsWhatFormatMessageKnows) {
  const struct {
    const char16_t* format;
    std::vector<std::uint64_t> arguments;
    const char* text;
  } rows[] = {
      {u"plain\r\n", {}, "plain"},
      {u"%1 %1!s! %1!ws! %1!ls!", {address(u"\u00E4")}, "\xC3\xA4 \xC3\xA4 \xC3\xA4 \xC3\xA4"},
      {u"%2!hs! %1!S!", {address("a"), address("b")}, "b a"},
      {u"%3!u!", {1, 2, 3}, "3"},
      {u"%1!d! %1!u! %1!x! %1!hd! %1!lu!", {0xABCD'FFFF'FFFE}, "-2 4294967294 fffffffe -2 4294967294"},
      {u"%1!I64d! %1!llX!", {~std::uint64_t{0}}, "-1 FFFFFFFFFFFFFFFF"},
      {u"%1!08x! %1!#o! %1!-5d!| %1!+.4d!", {255}, "000000ff 0377 255  | +0255"},
      {u"%1!4s!|%1!-4s!|%1!.1s!", {address(u"ab")}, "  ab|ab  |a"},
      {u"%1!*.*s!|%4!c!", {static_cast<std::uint64_t>(-3), 2, address(u"abc"), 'x'}, "ab |x"},
      {u"%1", {0}, "(null)"},
      {u"100%% a%tb%nc%.%!%0 never", {}, "100% a\tb\nc.!"},
      {u"100%", {}, "100%"},
      {u"a\xD800z", {}, "a\xEF\xBF\xBDz"},
  };
  for (const auto& row : rows) {
    const Formatted formatted = filled_with(row.format, row.arguments);
    EXPECT_EQ(formatted.text, row.text);
    EXPECT_FALSE(formatted.is_wrong) << row.text;
  }
}

TEST(LogFormat, LeavesAWrongFormatAsItIsAndTakesNoArgument) {
  for (const std::string format : {"%s", "%d of %1", "%1!f!", "%1!s", "%1!n!", "%1!!"}) {
    const Formatted formatted = filled_with(std::u16string(format.begin(), format.end()), {});
    EXPECT_EQ(formatted.text, format);
    EXPECT_TRUE(formatted.is_wrong) << format;
  }
}

TEST(LogFormat, AsksForArgumentsWithTheirSizes) {
  std::vector<bool> sizes;
  format_event(u"%3!u! %2!I64u!", [&](bool has_64_bits) {
    sizes.push_back(has_64_bits);
    return std::uint64_t{0};
  });
  EXPECT_EQ(sizes, (std::vector{false, true, false}));
}

TEST(LogFormat, CutsALongLine) {
  const std::u16string text(100'000, u'x');
  EXPECT_EQ(filled_with(u"%1%1", {address(text.c_str())}).text, std::string(500, 'x'));
  EXPECT_EQ(filled_with(u"%1!99999999999.99999999999d!", {1}).text.size(), 500u);
}

}  // namespace
}  // namespace clus::host
