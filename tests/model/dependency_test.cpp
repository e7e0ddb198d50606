#include "model/catalog/dependency.hpp"

#include <gtest/gtest.h>

namespace clus::model {
namespace {

struct DependencyRow {
  const char* name;
  const char* text;
  std::optional<Dependency> parsed;
  const char* canonical = "";
};
void PrintTo(const DependencyRow& row, std::ostream* out) { *out << row.name; }

class DependencyText : public testing::TestWithParam<DependencyRow> {};

const DependencyRow kDependencyRows[] = {
    {"nothing_is_no_dependency", "", Dependency{}, ""},
    {"blanks_are_no_dependency", " \t ", Dependency{}, ""},
    {"one_word", "abc", Dependency{{"abc"}}, "[abc]"},
    {"a_name_with_blanks_in_brackets", "[Cluster Disk 1]", Dependency{{"Cluster Disk 1"}}, "[Cluster Disk 1]"},
    {"all_are_needed", "a and [b] AND c", Dependency{{"a"}, {"b"}, {"c"}}, "[a] and [b] and [c]"},
    {"one_of_them_is_enough", "[a] or b Or c", Dependency{{"a", "b", "c"}}, "([a] or [b] or [c])"},
    {"alternatives_in_round_brackets", "(a or b) and c", Dependency{{"a", "b"}, {"c"}}, "([a] or [b]) and [c]"},
    {"alternatives_on_both_sides", "(a or b) and (c or d)", Dependency{{"a", "b"}, {"c", "d"}}, "([a] or [b]) and ([c] or [d])"},
    {"brackets_around_one_are_dropped", "(a) and b", Dependency{{"a"}, {"b"}}, "[a] and [b]"},
    {"brackets_around_all_are_kept", "(a or b)", Dependency{{"a", "b"}}, "([a] or [b])"},
    {"no_blanks_needed_at_brackets", "([a]or[b])and[c]", Dependency{{"a", "b"}, {"c"}}, "([a] or [b]) and [c]"},
    {"a_resource_called_and_in_brackets", "[and] and [or]", Dependency{{"and"}, {"or"}}, "[and] and [or]"},
    {"round_brackets_in_a_name", "[a (b)]", Dependency{{"a (b)"}}, "[a (b)]"},
    {"mixed_without_brackets_is_refused", "a or b and c", std::nullopt},
    {"mixed_the_other_way_is_refused", "a and b or c", std::nullopt},
    {"two_without_a_word_between_is_refused", "a b", std::nullopt},
    {"nothing_behind_and_is_refused", "a and", std::nullopt},
    {"nothing_before_or_is_refused", "or a", std::nullopt},
    {"open_bracket_is_refused", "(a or b", std::nullopt},
    {"open_square_bracket_is_refused", "[a", std::nullopt},
    {"empty_name_is_refused", "[]", std::nullopt},
    {"empty_brackets_are_refused", "()", std::nullopt},
    {"and_inside_brackets_is_refused", "(a and b) and c", std::nullopt},
    {"nested_brackets_are_refused", "((a or b)) and c", std::nullopt},
    {"closing_too_much_is_refused", "a)", std::nullopt},
    {"closing_square_too_much_is_refused", "a]", std::nullopt},
};

TEST_P(DependencyText, is_read_and_written_in_its_canonical_form) {
  const DependencyRow& row = GetParam();
  const auto parsed = parse_dependency(row.text);
  ASSERT_EQ(parsed, row.parsed);
  if (!parsed) return;
  EXPECT_EQ(format_dependency(*parsed), row.canonical);
  EXPECT_EQ(parse_dependency(row.canonical), row.parsed);
}
INSTANTIATE_TEST_SUITE_P(rows, DependencyText, testing::ValuesIn(kDependencyRows),
                         [](const auto& row) { return std::string(row.param.name); });

// ---- of groups and group sets -----------------------------------------------------------------------------------------

class ConjunctionText : public testing::TestWithParam<DependencyRow> {};

const DependencyRow kConjunctions[] = {
    {"nothing_is_no_dependency", "", Dependency{}, ""},
    {"one_name", "[Web Tier]", Dependency{{"Web Tier"}}, "[Web Tier]"},
    {"all_are_needed", "a and [b] AND c", Dependency{{"a"}, {"b"}, {"c"}}, "[a] and [b] and [c]"},
    {"brackets_inside_count_for_nothing", "a and (b and c)", Dependency{{"a"}, {"b"}, {"c"}}, "[a] and [b] and [c]"},
    {"brackets_around_all_count_for_nothing", "(a and b)", Dependency{{"a"}, {"b"}}, "[a] and [b]"},
    {"brackets_in_brackets_count_for_nothing", "((a) and ((b) and c))", Dependency{{"a"}, {"b"}, {"c"}}, "[a] and [b] and [c]"},
    {"alternatives_are_refused", "a or b", std::nullopt},
    {"alternatives_in_brackets_are_refused", "(a or b) and c", std::nullopt},
    {"two_without_a_word_between_are_refused", "a b", std::nullopt},
    {"name_before_a_bracket_is_refused", "a (b)", std::nullopt},
    {"name_behind_a_bracket_is_refused", "(a) b", std::nullopt},
    {"nothing_behind_and_is_refused", "a and", std::nullopt},
    {"nothing_before_and_is_refused", "and a", std::nullopt},
    {"and_twice_is_refused", "a and and b", std::nullopt},
    {"nothing_in_brackets_is_refused", "()", std::nullopt},
    {"nothing_behind_and_in_brackets_is_refused", "(a and) b", std::nullopt},
    {"open_bracket_is_refused", "(a and b", std::nullopt},
    {"open_bracket_alone_is_refused", "(", std::nullopt},
    {"closing_too_much_is_refused", "a)", std::nullopt},
    {"closing_before_anything_is_refused", ")a", std::nullopt},
    {"empty_name_is_refused", "[]", std::nullopt},
};

TEST_P(ConjunctionText, is_read_and_written_in_its_canonical_form) {
  const DependencyRow& row = GetParam();
  const auto parsed = parse_conjunction(row.text);
  ASSERT_EQ(parsed, row.parsed);
  if (!parsed) return;
  EXPECT_EQ(format_dependency(*parsed), row.canonical);
  EXPECT_EQ(parse_dependency(row.canonical), row.parsed) << "as the registry is read";
}
INSTANTIATE_TEST_SUITE_P(rows, ConjunctionText, testing::ValuesIn(kConjunctions),
                         [](const auto& row) { return std::string(row.param.name); });

TEST(Dependency, names_are_told_once_in_their_order) {
  EXPECT_EQ(names_in({{"b", "a"}, {"c"}, {"a"}}), (std::vector<std::string>{"b", "a", "c"}));
}

}  // namespace
}  // namespace clus::model
