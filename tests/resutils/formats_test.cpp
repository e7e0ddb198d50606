// Each format of a property, and each size of its data, through the functions for tables and parameter blocks.
#include <cstring>

#include "fixture.hpp"

namespace clus::test {
namespace {

// A parameter block with one member: a number, or a pointer that a size follows.
struct OneMember {
  alignas(8) BYTE bytes[16] = {};

  std::string data(DWORD format) const {
    const auto* const begin = reinterpret_cast<const char*>(bytes);
    if (const std::size_t size = property_list::number_size(format)) return {begin, size};
    const char* pointer = nullptr;
    DWORD cb = 0;
    std::memcpy(static_cast<void*>(&pointer), bytes, sizeof pointer);
    std::memcpy(&cb, bytes + sizeof pointer, sizeof cb);
    if (!pointer) return "(null)";
    if (!property_list::is_text(format)) return {pointer, cb};
    return text_bytes(narrow(reinterpret_cast<const WCHAR*>(pointer)));
  }
};

struct Sample {
  DWORD format;
  std::string data;
};

// Returns a text in which a lost or repeated part shows.
std::string counting_text(std::size_t length) {
  std::string digits;
  while (digits.size() < length) digits += std::to_string(digits.size());
  return digits.substr(0, length);
}

std::vector<Sample> samples_of_all_formats() {
  std::vector<Sample> samples;
  for (const DWORD format : {CLUSPROP_FORMAT_WORD, CLUSPROP_FORMAT_DWORD, CLUSPROP_FORMAT_LONG,
                             CLUSPROP_FORMAT_ULARGE_INTEGER, CLUSPROP_FORMAT_LARGE_INTEGER, CLUSPROP_FORMAT_FILETIME})
    samples.push_back({format, number_bytes(0xF1F2'F3F4'F5F6'F7F8, property_list::number_size(format))});
  for (const std::size_t cb : {6U, 65'534U, 65'536U, 65'538U, 200'000U}) {
    samples.push_back({CLUSPROP_FORMAT_BINARY, counting_text(cb)});
    samples.push_back({CLUSPROP_FORMAT_BINARY, counting_text(cb + 1)});
    samples.push_back({CLUSPROP_FORMAT_SZ, text_bytes(counting_text(cb / 2 - 1))});
    samples.push_back({CLUSPROP_FORMAT_EXPAND_SZ, text_bytes(counting_text(cb / 2 - 1))});
    samples.push_back({CLUSPROP_FORMAT_MULTI_SZ, property_list::texts_bytes({"a", counting_text(cb / 2)})});
  }
  return samples;
}

// Calls a reader for the size, and then for the list. Returns the data of the list's only property.
template <class Reader>
std::string data_listed_by(const Reader& read) {
  DWORD got = 0, need = 0;
  EXPECT_CODE(read(nullptr, 0, &got, &need), ERROR_MORE_DATA);
  std::string list(need, '\0');
  EXPECT_CODE(read(list.data(), need, &got, &need), 0);
  const auto properties = property_list::read_property_list(list.substr(0, got));
  return properties && properties->size() == 1 ? properties->front().values.front().data : "(no such list)";
}

using ResutilsFormats = ResutilsTest;

TEST_F(ResutilsFormats, a_value_arrives_whole_on_every_way_between_list_block_and_registry) {
  for (const Sample& sample : samples_of_all_formats()) {
    SCOPED_TRACE(testing::Message() << "format " << sample.format << ", " << sample.data.size() << " bytes");
    RESUTIL_PROPERTY_ITEM table[2] = {{W("Value"), nullptr, sample.format, {0}, 0, 0, 0, 0}, {}};
    const auto expect_whole = [&](const std::string& data, const char* way) {
      EXPECT_TRUE(data == sample.data) << way << " gives " << data.size() << " bytes";
    };
    const auto read_stored = [&] {
      return data_listed_by([&](auto... rest) { return ResUtilGetProperties(key(), table, rest...); });
    };
    List list({property("Value", sample.format, sample.data)});
    OneMember verified, copied, updated, written, loaded;

    EXPECT_CODE(ResUtilVerifyPropertyTable(table, nullptr, FALSE, list.data(), list.size(), verified.bytes), 0);
    expect_whole(verified.data(sample.format), "ResUtilVerifyPropertyTable");
    EXPECT_CODE(ResUtilDupParameterBlock(copied.bytes, verified.bytes, table), 0);
    expect_whole(copied.data(sample.format), "ResUtilDupParameterBlock");
    expect_whole(data_listed_by([&](void* out, DWORD cb, DWORD* got, DWORD* need) {
                   return ResUtilPropertyListFromParameterBlock(table, out, &cb, copied.bytes, got, need);
                 }),
                 "ResUtilPropertyListFromParameterBlock");

    EXPECT_CODE(ResUtilSetPropertyParameterBlock(key(), table, nullptr, copied.bytes, nullptr, 0, updated.bytes), 0);
    expect_whole(updated.data(sample.format), "the output block of ResUtilSetPropertyParameterBlock");
    expect_whole(read_stored(), "ResUtilSetPropertyParameterBlock");
    EXPECT_CODE(ClusterRegDeleteValue(key(), W("Value")), 0);

    EXPECT_CODE(ResUtilSetPropertyTable(key(), table, nullptr, FALSE, list.data(), list.size(), written.bytes), 0);
    expect_whole(written.data(sample.format), "the output block of ResUtilSetPropertyTable");
    expect_whole(read_stored(), "ResUtilSetPropertyTable");
    EXPECT_CODE(ResUtilGetPropertiesToParameterBlock(key(), table, loaded.bytes, FALSE, nullptr), 0);
    expect_whole(loaded.data(sample.format), "ResUtilGetPropertiesToParameterBlock");
    EXPECT_CODE(ClusterRegDeleteValue(key(), W("Value")), 0);
    for (OneMember* each : {&verified, &copied, &updated, &written, &loaded})
      ResUtilFreeParameterBlock(each->bytes, nullptr, table);
  }
}

}  // namespace
}  // namespace clus::test
