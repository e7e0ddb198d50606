// Values of keys of the cluster registry.
#include "../guard_page.hpp"
#include "../registry_fixture.hpp"

namespace clus::test {
namespace {

using namespace std::string_literals;


class Values : public RegistryTest {
 protected:
  Values() : key_(created(root(), "A")) {}
  HKEY key() const { return key_.get(); }

  // One that stands in the key's own record, and one that stands apart.
  void set_both() {
    ASSERT_EQ(set(key(), "near", "12345"), DWORD{ERROR_SUCCESS});
    ASSERT_EQ(set(key(), "far", std::string(5'000, 'x')), DWORD{ERROR_SUCCESS});
  }

  const Key key_;
};

// ---- set ----------------------------------------------------------------------------------------------------------

using SetValue = Values;

TEST_F(SetValue, stores_any_bytes_of_any_type) {
  const std::string data = "\0\xFF\r\n"s;
  for (const DWORD type : {DWORD{REG_NONE}, DWORD{REG_SZ}, DWORD{REG_EXPAND_SZ}, DWORD{REG_BINARY}, DWORD{REG_DWORD},
                           DWORD{REG_DWORD_BIG_ENDIAN}, DWORD{REG_LINK}, DWORD{REG_MULTI_SZ}, DWORD{REG_QWORD}, DWORD{0xFFFFFFFF}}) {
    DWORD is = kUntouched;
    SetLastError(kUntouched);
    EXPECT_EQ(set(key(), "v", data, type), DWORD{ERROR_SUCCESS});
    EXPECT_EQ(get(key(), "v", &is), data);
    EXPECT_EQ(is, type);
    EXPECT_EQ(GetLastError(), kUntouched);
  }
}

TEST_F(SetValue, of_0_bytes_is_a_value) {
  DWORD type = kUntouched, size = kUntouched;
  BYTE byte = 0xCC;
  EXPECT_EQ(ClusterRegSetValue(key(), wide("v").c_str(), REG_SZ, nullptr, 0), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(ClusterRegSetValue(key(), wide("w").c_str(), REG_BINARY, &byte, 0), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(ClusterRegQueryValue(key(), wide("v").c_str(), &type, &byte, &size), kOk);
  EXPECT_EQ(type, DWORD{REG_SZ});
  EXPECT_EQ(size, 0U);
  EXPECT_EQ(byte, 0xCC);
  EXPECT_EQ(values_of(key()), (Names{"v", "w"}));
}

TEST_F(SetValue, without_a_name_is_the_default_value) {
  EXPECT_EQ(ClusterRegSetValue(key(), nullptr, REG_BINARY, reinterpret_cast<const BYTE*>("1"), 1), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get(key(), ""), "1");
  EXPECT_EQ(set(key(), "", "2"), DWORD{ERROR_SUCCESS});
  DWORD size = 0;
  BYTE byte = 0;
  EXPECT_EQ(ClusterRegQueryValue(key(), nullptr, nullptr, nullptr, &size), kOk);
  EXPECT_EQ(size, 1U);
  EXPECT_EQ(ClusterRegQueryValue(key(), nullptr, nullptr, &byte, &size), kOk);
  EXPECT_EQ(byte, '2');
  EXPECT_EQ(values_of(key()), (Names{""}));
  EXPECT_EQ(ClusterRegDeleteValue(key(), nullptr), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get(key(), ""), "error 2");
}

TEST_F(SetValue, replaces_in_any_case_and_keeps_the_spelling) {
  set(key(), "Value", "1");
  set(key(), "VALUE", "2");
  EXPECT_EQ(values_of(key()), (Names{"Value"}));
  EXPECT_EQ(get(key(), "value"), "2");
}

TEST_F(SetValue, takes_a_backslash_for_a_letter) {
  created(key(), "B");
  EXPECT_EQ(set(key(), "B\\v", "1"), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get(key(), "B\\v"), "1");
  EXPECT_EQ(get(opened(key(), "B").get(), "v"), "error 2");
}

TEST_F(SetValue, reads_no_byte_behind_the_data) {
  GuardedBytes memory(100, 'x');
  EXPECT_EQ(ClusterRegSetValue(key(), wide("v").c_str(), REG_BINARY, memory.get(), 100), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get(key(), "v"), std::string(100, 'x'));
}

TEST_F(SetValue, has_limits) {
  const std::string longest(16'383, 'n');
  EXPECT_EQ(set(key(), longest, "1"), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get(key(), longest), "1");
  EXPECT_EQ(set(key(), longest + "n", "1"), DWORD{ERROR_INVALID_PARAMETER});
  const std::string largest(4 << 20, 'x');
  EXPECT_EQ(set(key(), "v", largest), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get(key(), "v"), largest);
  EXPECT_EQ(set(key(), "v", largest + "x"), DWORD{ERROR_NO_SYSTEM_RESOURCES});
  BYTE byte = 0;
  EXPECT_EQ(ClusterRegSetValue(key(), wide("v").c_str(), REG_BINARY, &byte, 0xFFFFFFFF), DWORD{ERROR_NO_SYSTEM_RESOURCES})
      << "not one byte of so many is read";
}

TEST_F(SetValue, refuses_what_is_no_name_and_no_data) {
  const WCHAR unpaired[] = {'v', 0xD800, 0};
  GuardedBytes unterminated(32'768 * sizeof(WCHAR), 'a');
  const BYTE byte = 1;
  EXPECT_EQ(ClusterRegSetValue(key(), unpaired, REG_BINARY, &byte, 1), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegSetValue(key(), unterminated.as<WCHAR>(), REG_BINARY, &byte, 1), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegSetValue(key(), wide("v").c_str(), REG_BINARY, nullptr, 1), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(values_of(key()), Names{});
}

TEST_F(SetValue, with_a_reason_puts_it_into_the_log) {
  EXPECT_EQ(ClusterRegSetValueEx(key(), wide("v").c_str(), REG_BINARY, reinterpret_cast<const BYTE*>("1"), 1, wide("because").c_str()),
            DWORD{ERROR_SUCCESS});
  EXPECT_EQ(ClusterRegSetValueEx(key(), wide("w").c_str(), REG_BINARY, nullptr, 0, nullptr), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(values_of(key()), (Names{"v", "w"}));
  EXPECT_EQ(ClusterRegDeleteValueEx(key(), wide("v").c_str(), wide("nevermore").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(ClusterRegDeleteValueEx(key(), wide("w").c_str(), nullptr), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(values_of(key()), Names{});
  EXPECT_NE(log_text().find("because"), std::string::npos);
  EXPECT_NE(log_text().find("nevermore"), std::string::npos);
}

// ---- delete -------------------------------------------------------------------------------------------------------

using DeleteValue = Values;

TEST_F(DeleteValue, deletes_once) {
  set_both();
  for (const char* name : {"NEAR", "FAR"}) {
    EXPECT_EQ(unset(key(), name), DWORD{ERROR_SUCCESS});
    EXPECT_EQ(unset(key(), name), DWORD{ERROR_FILE_NOT_FOUND});
    EXPECT_EQ(get(key(), name), "error 2");
  }
  EXPECT_EQ(ClusterRegDeleteValue(key(), nullptr), DWORD{ERROR_FILE_NOT_FOUND});
  const WCHAR unpaired[] = {0xDC00, 0};
  EXPECT_EQ(ClusterRegDeleteValue(key(), unpaired), DWORD{ERROR_INVALID_NAME});
}

// ---- query --------------------------------------------------------------------------------------------------------

using QueryValue = Values;

TEST_F(QueryValue, that_is_missing_is_exactly_file_not_found) {
  set_both();
  DWORD type = kUntouched, size = 77;
  BYTE byte = 0xCC;
  for (const char* name : {"", "none", "nea", "near ", "Groups"}) {
    EXPECT_EQ(ClusterRegQueryValue(key(), wide(name).c_str(), &type, &byte, &size), LONG{ERROR_FILE_NOT_FOUND}) << name;
    EXPECT_EQ(type, kUntouched);
    EXPECT_EQ(size, 77U);
    EXPECT_EQ(byte, 0xCC);
  }
}

TEST_F(QueryValue, without_a_buffer_tells_the_size) {
  set_both();
  for (const auto& [name, bytes] : {std::pair{"near", 5U}, std::pair{"far", 5'000U}}) {
    DWORD type = kUntouched, size = kUntouched;
    EXPECT_EQ(ClusterRegQueryValue(key(), wide(name).c_str(), &type, nullptr, &size), kOk);
    EXPECT_EQ(size, bytes);
    EXPECT_EQ(type, DWORD{REG_BINARY});
    type = kUntouched;
    EXPECT_EQ(ClusterRegQueryValue(key(), wide(name).c_str(), &type, nullptr, nullptr), kOk);
    EXPECT_EQ(type, DWORD{REG_BINARY});
    EXPECT_EQ(ClusterRegQueryValue(key(), wide(name).c_str(), nullptr, nullptr, nullptr), kOk);
  }
}

TEST_F(QueryValue, into_a_buffer_that_is_too_small_by_one_tells_the_size_and_leaves_it) {
  set_both();
  for (const auto& [name, bytes] : {std::pair{"near", 5U}, std::pair{"far", 5'000U}}) {
    GuardedBytes small(bytes - 1), enough(bytes);
    DWORD size = bytes - 1;
    EXPECT_EQ(ClusterRegQueryValue(key(), wide(name).c_str(), nullptr, small.get(), &size), LONG{ERROR_MORE_DATA});
    EXPECT_EQ(size, bytes);
    for (DWORD i = 0; i < bytes - 1; ++i) ASSERT_EQ(small.get()[i], 0xCC);
    size = 0;
    EXPECT_EQ(ClusterRegQueryValue(key(), wide(name).c_str(), nullptr, small.get(), &size), LONG{ERROR_MORE_DATA});
    EXPECT_EQ(size, bytes);
    EXPECT_EQ(ClusterRegQueryValue(key(), wide(name).c_str(), nullptr, enough.get(), &size), kOk);
    EXPECT_EQ(size, bytes);
    EXPECT_NE(enough.get()[bytes - 1], 0xCC);
    EXPECT_EQ(ClusterRegQueryValue(key(), wide(name).c_str(), nullptr, enough.get(), nullptr), LONG{ERROR_INVALID_PARAMETER});
  }
}

TEST_F(QueryValue, leaves_what_lies_behind_the_data_alone) {
  set_both();
  BYTE buffer[8];
  std::fill_n(buffer, 8, BYTE{0xCC});
  DWORD size = 8;
  EXPECT_EQ(ClusterRegQueryValue(key(), wide("near").c_str(), nullptr, buffer, &size), kOk);
  EXPECT_EQ(size, 5U);
  EXPECT_EQ(buffer[4], '5');
  EXPECT_EQ(buffer[5], 0xCC);
}

TEST_F(QueryValue, of_text_includes_its_terminator) {
  ASSERT_EQ(set_text(key(), "v", "ab"), DWORD{ERROR_SUCCESS});
  DWORD size = 0;
  EXPECT_EQ(ClusterRegQueryValue(key(), wide("v").c_str(), nullptr, nullptr, &size), kOk);
  EXPECT_EQ(size, 3 * sizeof(WCHAR));
}

TEST_F(QueryValue, refuses_a_name_that_is_none) {
  DWORD size = 0;
  const WCHAR unpaired[] = {0xD800, 0};
  GuardedBytes unterminated(32'768 * sizeof(WCHAR), 'a');
  EXPECT_EQ(ClusterRegQueryValue(key(), unpaired, nullptr, nullptr, &size), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegQueryValue(key(), unterminated.as<WCHAR>(), nullptr, nullptr, &size), LONG{ERROR_INVALID_NAME});
}

// ---- enumerate ----------------------------------------------------------------------------------------------------

class EnumValue : public Values {
 protected:
  static constexpr DWORD kBig = 6'000;
  struct Answer {
    DWORD error, type = kUntouched, count, size;
  };
  Answer ask(DWORD index, LPWSTR name, DWORD count, LPBYTE data, DWORD size) {
    Answer answer{0, kUntouched, count, size};
    answer.error = ClusterRegEnumValue(key(), index, name, &answer.count, &answer.type, data, &answer.size);
    return answer;
  }
};

TEST_F(EnumValue, meets_each_value_once_with_name_type_and_data) {
  set_both();
  set_text(key(), "text", "t");
  std::map<std::string, std::pair<DWORD, std::string>> met;
  for (DWORD i = 0;; ++i) {
    WCHAR name[16];
    std::string data(kBig, '?');
    const Answer answer = ask(i, name, 16, reinterpret_cast<LPBYTE>(data.data()), kBig);
    if (answer.error == ERROR_NO_MORE_ITEMS) break;
    ASSERT_EQ(answer.error, DWORD{ERROR_SUCCESS});
    EXPECT_EQ(answer.count, Text(name).size());
    EXPECT_TRUE(met.emplace(narrow(name), std::pair(answer.type, data.substr(0, answer.size))).second);
  }
  EXPECT_EQ(met, (std::map<std::string, std::pair<DWORD, std::string>>{{"near", {REG_BINARY, "12345"}},
                                                                       {"far", {REG_BINARY, std::string(5'000, 'x')}},
                                                                       {"text", {REG_SZ, "t\0\0\0"s}}}));
}

TEST_F(EnumValue, ends) {
  set_both();
  for (const DWORD index : {2U, 3U, 0xFFFFFFFFU}) {
    WCHAR name[4] = {'?', 0};
    const Answer answer = ask(index, name, 4, nullptr, 9);
    EXPECT_EQ(answer.error, DWORD{ERROR_NO_MORE_ITEMS});
    EXPECT_EQ(answer.count, 4U);
    EXPECT_EQ(answer.size, 9U);
    EXPECT_EQ(answer.type, kUntouched);
    EXPECT_EQ(narrow(name), "?");
  }
}

TEST_F(EnumValue, tells_both_sizes_whichever_buffer_is_too_small) {
  set_both();
  for (const DWORD index : {0U, 1U}) {
    const DWORD length = index == 0 ? 4 : 3, bytes = index == 0 ? 5 : 5'000;
    GuardedBytes name(length * sizeof(WCHAR)), whole_name((length + 1) * sizeof(WCHAR)), data(bytes - 1), whole_data(bytes);
    const auto expect_both = [&](const Answer& answer, const char* which) {
      EXPECT_EQ(answer.error, DWORD{ERROR_MORE_DATA}) << which;
      EXPECT_EQ(answer.count, length) << which;
      EXPECT_EQ(answer.size, bytes) << which;
      for (DWORD i = 0; i < length * sizeof(WCHAR); ++i) ASSERT_EQ(name.get()[i], 0xCC) << which;
      for (DWORD i = 0; i < (length + 1) * sizeof(WCHAR); ++i) ASSERT_EQ(whole_name.get()[i], 0xCC) << which;
      for (DWORD i = 0; i < bytes - 1; ++i) ASSERT_EQ(data.get()[i], 0xCC) << which;
      for (DWORD i = 0; i < bytes; ++i) ASSERT_EQ(whole_data.get()[i], 0xCC) << which;
    };
    expect_both(ask(index, name.as<WCHAR>(), length, whole_data.get(), bytes), "the name");
    expect_both(ask(index, whole_name.as<WCHAR>(), length + 1, data.get(), bytes - 1), "the data");
    expect_both(ask(index, name.as<WCHAR>(), length, data.get(), bytes - 1), "both");
    expect_both(ask(index, nullptr, 0, nullptr, 0), "no buffers at all");
    expect_both(ask(index, nullptr, 100, whole_data.get(), bytes), "no buffer for the name");
    const Answer answer = ask(index, whole_name.as<WCHAR>(), length + 1, whole_data.get(), bytes);
    EXPECT_EQ(answer.error, DWORD{ERROR_SUCCESS});
    EXPECT_EQ(answer.count, length);
    EXPECT_EQ(answer.size, bytes);
    EXPECT_EQ(narrow(whole_name.as<WCHAR>()), index == 0 ? "near" : "far");
    EXPECT_NE(whole_data.get()[bytes - 1], 0xCC);
  }
}

TEST_F(EnumValue, needs_no_data_and_no_type) {
  set_both();
  WCHAR name[16];
  DWORD count = 16;
  EXPECT_EQ(ClusterRegEnumValue(key(), 0, name, &count, nullptr, nullptr, nullptr), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(narrow(name), "near");
  const Answer answer = ask(1, name, 16, nullptr, 0);
  EXPECT_EQ(answer.error, DWORD{ERROR_SUCCESS});
  EXPECT_EQ(answer.size, 5'000U);
  BYTE byte = 0;
  count = 16;
  EXPECT_EQ(ClusterRegEnumValue(key(), 0, name, &count, nullptr, &byte, nullptr), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegEnumValue(key(), 0, name, nullptr, nullptr, nullptr, nullptr), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(EnumValue, meets_each_of_many_once_and_the_first_until_none_is_left) {
  Names all;
  Batch batch = batch_on(key());
  for (int i = 0; i < 700; ++i) all.push_back("v" + std::to_string(1'000 + i));
  for (const auto& name : all) ASSERT_EQ(test::add(batch, CLUSREG_SET_VALUE, name, "0123456789", REG_BINARY), kOk);
  ASSERT_EQ(commit(std::move(batch)), kOk);
  EXPECT_EQ(values_of(key()), all);
  for (std::size_t left = all.size(); left > 0; --left) {
    WCHAR name[16];
    ASSERT_EQ(ask(0, name, 16, nullptr, 0).error, DWORD{ERROR_SUCCESS});
    ASSERT_EQ(ClusterRegDeleteValue(key(), name), DWORD{ERROR_SUCCESS});
  }
  EXPECT_EQ(values_of(key()), Names{});
}

TEST_F(Values, of_a_handle_that_is_none_are_refused) {
  for (const auto handle : {HKEY{nullptr}, reinterpret_cast<HKEY>(cluster_.get()), reinterpret_cast<HKEY>(std::uintptr_t{0x80000002})}) {
    DWORD count = 8;
    WCHAR name[8];
    EXPECT_EQ(static_cast<LONG>(set(handle, "v", "1")), kInvalid);
    EXPECT_EQ(static_cast<LONG>(unset(handle, "v")), kInvalid);
    EXPECT_EQ(get(handle, "v"), "error 6");
    EXPECT_EQ(static_cast<LONG>(ClusterRegEnumValue(handle, 0, name, &count, nullptr, nullptr, nullptr)), kInvalid);
    EXPECT_EQ(static_cast<LONG>(ClusterRegSetValueEx(handle, wide("v").c_str(), 0, nullptr, 0, nullptr)), kInvalid);
    EXPECT_EQ(static_cast<LONG>(ClusterRegDeleteValueEx(handle, nullptr, nullptr)), kInvalid);
  }
}

}  // namespace
}  // namespace clus::test
