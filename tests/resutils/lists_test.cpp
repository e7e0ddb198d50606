// Finding a property in a list, and stepping through one. None of it needs a cluster.
#include "fixture.hpp"

namespace clus::test {
namespace {

const std::string kTwoTexts = property_list::texts_bytes({"a", "b"});

template <class Number, class Function>
DWORD find_number(Function function, void* list, DWORD cb, LPCWSTR name, std::string& found) {
  Number value{};
  const DWORD code = function(list, cb, name, &value);
  found.assign(reinterpret_cast<const char*>(&value), sizeof value);
  return code;
}

template <class Function>
DWORD find_text(Function function, void* list, DWORD cb, LPCWSTR name, std::string& found) {
  LPWSTR value = nullptr;
  const DWORD code = function(list, cb, name, &value);
  EXPECT_EQ(function(list, cb, name, nullptr), code) << "the output is optional";
  found = text_bytes(taken(value));
  return code;
}

template <class Unit, class Function>
DWORD find_sized(Function function, void* list, DWORD cb, LPCWSTR name, std::string& found) {
  Unit* value = nullptr;
  DWORD size = 0;
  const DWORD code = function(list, cb, name, &value, &size);
  EXPECT_EQ(function(list, cb, name, nullptr, nullptr), code) << "the outputs are optional";
  found = taken(value, size);
  return code;
}

struct Finder {
  DWORD format;
  std::string data;
  DWORD (*find)(void*, DWORD, LPCWSTR, std::string&);
};
#define FINDER(how, function) \
  [](void* l, DWORD cb, LPCWSTR n, std::string& found) { return how(function, l, cb, n, found); }

const Finder kFinders[] = {
    {CLUSPROP_FORMAT_SZ, text_bytes("t"), FINDER(find_text, ResUtilFindSzProperty)},
    {CLUSPROP_FORMAT_EXPAND_SZ, text_bytes("%PATH%"), FINDER(find_text, ResUtilFindExpandSzProperty)},
    {CLUSPROP_FORMAT_EXPANDED_SZ, text_bytes("%PATH%"), FINDER(find_text, ResUtilFindExpandedSzProperty)},
    {CLUSPROP_FORMAT_MULTI_SZ, kTwoTexts, FINDER(find_sized<WCHAR>, ResUtilFindMultiSzProperty)},
    {CLUSPROP_FORMAT_BINARY, "odd", FINDER(find_sized<BYTE>, ResUtilFindBinaryProperty)},
    {CLUSPROP_FORMAT_DWORD, "1234", FINDER(find_number<DWORD>, ResUtilFindDwordProperty)},
    {CLUSPROP_FORMAT_LONG, "123\xFF", FINDER(find_number<LONG>, ResUtilFindLongProperty)},
    {CLUSPROP_FORMAT_ULARGE_INTEGER, "12345678", FINDER(find_number<ULONGLONG>, ResUtilFindULargeIntegerProperty)},
    {CLUSPROP_FORMAT_FILETIME, "12345678", FINDER(find_number<FILETIME>, ResUtilFindFileTimeProperty)}};

TEST(ResutilsLists, each_finder_tells_a_value_an_absent_name_and_a_bad_list_apart) {
  for (const Finder& finder : kFinders) {
    SCOPED_TRACE(finder.format);
    List list({property("Other", CLUSPROP_FORMAT_WORD, "12"), property("Wanted", finder.format, finder.data)});
    std::string found;
    for (DWORD cut = 0; cut < list.size() - 4; ++cut)
      EXPECT_CODE(finder.find(list.data(), cut, W("Wanted"), found), 13);
    list.bytes += "what follows";
    EXPECT_CODE(finder.find(list.data(), list.size(), W("wANTED"), found), 0);
    EXPECT_EQ(found, finder.data);
    EXPECT_CODE(finder.find(list.data(), list.size(), W("Want"), found), 2);
    EXPECT_CODE(finder.find(list.data(), list.size(), W("Other"), found), 13);
    EXPECT_CODE(finder.find(nullptr, 0, W("Wanted"), found), 13);
    EXPECT_CODE(finder.find(list.data(), list.size(), nullptr, found), 87);
  }
}

TEST(ResutilsLists, each_finder_reads_lists_as_other_programs_build_them) {
  const std::string padded_name("Wanted\0old", 10);  // the size of a buffer, not of the name in it
  for (const Finder& finder : kFinders) {
    const ListedProperty wanted = property("Wanted", finder.format, finder.data);
    const std::pair<const char*, Properties> rows[] = {
        {"a padded name", {{padded_name, wanted.values}}},
        {"a repeated name, of which the first counts", {wanted, property("WANTED", CLUSPROP_FORMAT_WORD, "12")}},
        {"another name that is repeated", {number("Other", 1), number("Other", 2), wanted}},
        {"another value of the wrong size", {property("Other", CLUSPROP_FORMAT_DWORD, "12"), wanted}},
        {"another string without a terminator", {property("Other", CLUSPROP_FORMAT_SZ, "abcd"), wanted}}};
    for (const auto& [oddity, properties] : rows) {
      SCOPED_TRACE(testing::Message() << "format " << finder.format << ", " << oddity);
      List list(properties);
      for (const DWORD cb : {list.size(), list.size() - 4}) {  // with and without the second end mark
        std::string found;
        EXPECT_CODE(finder.find(list.data(), cb, W("Wanted"), found), 0);
        EXPECT_EQ(found, finder.data);
      }
    }
  }
}

TEST(ResutilsLists, a_text_is_expanded_unless_the_list_has_it_expanded) {
  const std::string value = "here";
  set_variable("CLUS_PLACE", &value);
  Properties properties(2, property("Once", CLUSPROP_FORMAT_EXPAND_SZ, text_bytes("%CLUS_PLACE%")));
  properties[1].name = "Twice";
  properties[1].values.push_back({CLUSPROP_SYNTAX_LIST_VALUE_EXPANDED_SZ, text_bytes("there")});
  List list(properties);
  for (const auto& [name, expected] : {std::pair(W("Once"), "here"), std::pair(W("Twice"), "there")}) {
    LPWSTR found = nullptr;
    ASSERT_OK(ResUtilFindExpandedSzProperty(list.data(), list.size(), name, &found));
    EXPECT_EQ(taken(found), expected);
  }
}

// Every name has one character, so a value begins 12 bytes behind the beginning of its property.
struct Cursor {
  explicit Cursor(const Properties& properties) : list(properties), at(list.data() + 4), left(list.size() - 4) {}
  template <class Value>
  Value* value() const {
    return reinterpret_cast<Value*>(at + 12);
  }
  List list;
  BYTE* at;
  DWORD left;
};

TEST(ResutilsLists, each_step_reaches_the_next_property) {
  Cursor c({text("S", "t"), property("M", CLUSPROP_FORMAT_MULTI_SZ, kTwoTexts),
            property("B", CLUSPROP_FORMAT_BINARY, "odd"), number("D", 7),
            property("L", CLUSPROP_FORMAT_LONG, number_bytes(0xFFFFFFFE)),
            property("F", CLUSPROP_FORMAT_FILETIME, number_bytes(9, 8))});
  LPWSTR texts = nullptr;
  BYTE* bytes = nullptr;
  DWORD cb = 0, dword = 0;
  LONG with_sign = 0;
  FILETIME time = {};
  ASSERT_OK(ResUtilGetSzProperty(&texts, c.value<CLUSPROP_SZ>(), nullptr, &c.at, &c.left));
  EXPECT_EQ(taken(texts), "t");
  ASSERT_OK(ResUtilGetMultiSzProperty(&texts, &cb, c.value<CLUSPROP_SZ>(), nullptr, 0, &c.at, &c.left));
  EXPECT_EQ(taken(texts, cb), kTwoTexts);
  ASSERT_OK(ResUtilGetBinaryProperty(&bytes, &cb, c.value<CLUSPROP_BINARY>(), nullptr, 0, &c.at, &c.left));
  EXPECT_EQ(taken(bytes, cb), "odd");
  ASSERT_OK(ResUtilGetDwordProperty(&dword, c.value<CLUSPROP_DWORD>(), 0, 0, 0, &c.at, &c.left));
  ASSERT_OK(ResUtilGetLongProperty(&with_sign, c.value<CLUSPROP_LONG>(), 0, -2, 2, &c.at, &c.left));
  EXPECT_CODE(ResUtilGetFileTimeProperty(&time, c.value<CLUSPROP_FILETIME>(), {}, {0, 1}, {0, 2}, &c.at, &c.left), 87);
  ASSERT_OK(ResUtilGetFileTimeProperty(&time, c.value<CLUSPROP_FILETIME>(), {}, {9, 0}, {0, 1}, &c.at, &c.left));
  EXPECT_EQ(std::tuple(dword, with_sign, time.dwLowDateTime), std::tuple(DWORD{7}, LONG{-2}, DWORD{9}));
  EXPECT_EQ(c.left, 4U);
  EXPECT_EQ(c.at + 4, c.list.data() + c.list.size());
}

TEST(ResutilsLists, a_step_over_bad_data_moves_nothing) {
  Cursor c({number("D", 7)});
  const DWORD before = c.left;
  DWORD dword = 0, cut = 22;
  LPWSTR string = nullptr;
  EXPECT_CODE(ResUtilGetDwordProperty(&dword, c.value<CLUSPROP_DWORD>(), 0, 8, 9, &c.at, &c.left), 87);
  EXPECT_CODE(ResUtilGetDwordProperty(&dword, c.value<CLUSPROP_DWORD>(), 0, 0, 6, &c.at, &c.left), 87);
  EXPECT_CODE(ResUtilGetDwordProperty(&dword, c.value<CLUSPROP_DWORD>(), 0, 0, 0, &c.at, &cut), 87);
  EXPECT_CODE(ResUtilGetSzProperty(&string, c.value<CLUSPROP_SZ>(), nullptr, &c.at, &c.left), 87);
  EXPECT_EQ(c.left, before);
  Cursor open_ended({property("S", CLUSPROP_FORMAT_SZ, "abcd")});
  EXPECT_CODE(ResUtilGetSzProperty(&string, open_ended.value<CLUSPROP_SZ>(), nullptr, &open_ended.at, &open_ended.left),
              87);
}

}  // namespace
}  // namespace clus::test
