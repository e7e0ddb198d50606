#include "runner/permissions/command_line.hpp"
#include "base/text.hpp"

#include <gtest/gtest.h>

namespace clus::runner {
namespace {

using Words = std::vector<std::string>;

TEST(CommandLine, IsSplitAtBlanksOutsideQuotes) {
  EXPECT_EQ(split_command_line("  nginx\t-g 'daemon off;' "), (Words{"nginx", "-g", "daemon off;"}));
  EXPECT_EQ(split_command_line(R"("/opt/my app/run" a"b c"'d' "" a\ b)"),
            (Words{"/opt/my app/run", "ab cd", "", "a b"}));
  EXPECT_EQ(split_command_line(R"("a\"b\\c\d" 'a\b' "it's")"), (Words{R"(a"b\c\d)", R"(a\b)", "it's"}));
  EXPECT_EQ(split_command_line(" "), Words{});
}

TEST(CommandLine, ExpandsNothing) {
  EXPECT_EQ(split_command_line("a $HOME ~ * >f ; `b` #c"), (Words{"a", "$HOME", "~", "*", ">f", ";", "`b`", "#c"}));
}

TEST(CommandLine, WithAnOpenQuoteOrEscapeHasNoWords) {
  for (const char* line : {"a 'b", "a \"b", "a \\", R"("a\")"})
    EXPECT_EQ(split_command_line(line), std::nullopt) << line;
}

TEST(ShellWord, IsBareOrInSingleQuotes) {
  EXPECT_EQ(shell_word("Web-1.a"), "Web-1.a");
  EXPECT_EQ(shell_word("Cluster IP Address"), "'Cluster IP Address'");
  for (const std::string text : {"$(a)", "`a`", "a;b", "a\"b", "~", "*", "#", "a=b", "{a,b}", "Gr\xC3\xBC\xC3\x9F"})
    EXPECT_EQ(shell_word(text), '\'' + text + '\'');
}

TEST(ShellWord, IsMissingWhereQuotesDoNotProtect) {
  for (const std::string& text :
       Words{"", "--yes", "a'b", "a\\", "a\nb", "a\x1B[2K", "a\xE2\x80\x8B", "\xFF", std::string(81, 'a')})
    EXPECT_EQ(shell_word(text), std::nullopt) << text;
}

TEST(Shown, TellsAnEscapeFromWhatLooksLikeOne) {
  EXPECT_EQ(as_c_string("a\nb\x1B"), R"("a\nb\x1B")");
  EXPECT_EQ(as_c_string(R"(a\nb")"), R"("a\\nb\"")");
}

}  // namespace
}  // namespace clus::runner
