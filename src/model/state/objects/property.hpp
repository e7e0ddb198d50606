#pragma once
// What a property of an object is, as the documentation describes it: how a value of it looks, who may set it, and what
// it is while nobody has set it.
#include <algorithm>
#include <cstdint>
#include <string_view>

namespace clus::model {

// CLUSTER_PROPERTY_FORMAT, those that properties here have.
enum class Format : std::uint32_t {
  Binary = 1,
  Number = 2,
  Text = 3,
  ExpandText = 4,
  TextList = 5,
  BigNumber = 6,
  Time = 12,
};

// It holds its texts itself. Pointers would have to be set, in pages of its own, by each process that loads the library.
struct Property {
  char name[48] = "";
  Format format = Format::Number;
  bool writable = true;
  std::uint64_t fallback = 0;         // of a number
  std::uint64_t least = 0, most = 0;  // of a number
  bool or_none = false;               // of a number: 0xFFFFFFFF, which means none, is allowed, too
  // Programs write back whole lists that they have read. Of a property that decides others, only a new value counts.
  enum class Setting { Plain, DecidesOthers, Fixed } setting = Setting::Plain;  // Fixed: it can be set to what it is
  char kept_as[24] = "";  // the value of the key, where its name is not that of the property
  char text[176] = "";    // of a text: what it is while nobody has set it; of a list parts with | between
};

inline const char* value_name(const Property& property) {
  return property.kept_as[0] != '\0' ? property.kept_as : property.name;
}

// How tables spell them.
namespace property {
// A table with a text that is too long does not compile.
template <std::size_t N>
constexpr void put(char (&room)[N], std::string_view text) {
  std::copy(text.begin(), text.end(), room);
  room[text.size()] = '\0';
}
constexpr Property of_format(Format format, const char* name, const char* text = "") {
  Property property{.format = format};
  put(property.name, name);
  put(property.text, text);
  return property;
}
constexpr Property ranging(Property property, std::uint64_t fallback, std::uint64_t least, std::uint64_t most) {
  property.fallback = fallback;
  property.least = least;
  property.most = most;
  return property;
}

constexpr Property number(const char* name, std::uint64_t fallback = 0, std::uint64_t least = 0,
                          std::uint64_t most = 0xFFFF'FFFF) {
  return ranging(of_format(Format::Number, name), fallback, least, most);
}
constexpr Property flag(const char* name, std::uint64_t fallback = 0) { return number(name, fallback, 0, 1); }
constexpr Property big(const char* name, std::uint64_t fallback = 0, std::uint64_t most = ~std::uint64_t{0}) {
  return ranging(of_format(Format::BigNumber, name), fallback, 0, most);
}
constexpr Property text(const char* name, const char* fallback = "") { return of_format(Format::Text, name, fallback); }
constexpr Property expand_text(const char* name, const char* fallback = "") {
  return of_format(Format::ExpandText, name, fallback);
}
constexpr Property text_list(const char* name, const char* fallback = "") {
  return of_format(Format::TextList, name, fallback);
}
constexpr Property bytes(const char* name) { return of_format(Format::Binary, name); }
constexpr Property time(const char* name) { return ranging(of_format(Format::Time, name), 0, 0, ~std::uint64_t{0}); }
constexpr Property or_none(Property property) {
  property.or_none = true;
  return property;
}
constexpr Property fixed(Property property) {
  property.setting = Property::Setting::Fixed;
  return property;
}
constexpr Property decides_others(Property property) {
  property.setting = Property::Setting::DecidesOthers;
  return property;
}
constexpr Property kept_as(const char* value, Property property) {
  put(property.kept_as, value);
  return property;
}
constexpr Property read_only(Property property) {
  property.writable = false;
  return property;
}
}  // namespace property

}  // namespace clus::model
