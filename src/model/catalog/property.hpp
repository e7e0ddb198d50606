#pragma once
// What a property of an object is, as the documentation describes it: how a value of it looks, who may set it, and what
// it is while nobody has set it.
#include <cstdint>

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

struct Property {
  const char* name;
  Format format;
  bool writable = true;
  std::uint64_t fallback = 0;                   // of a number
  std::uint64_t least = 0, most = 0xFFFF'FFFF;  // of a number
  const char* text = "";                        // of a text: what it is while nobody has set it; of a list parts with | between
  bool or_none = false;                         // of a number: 0xFFFFFFFF, which means none, is allowed, too
  // Programs write back whole lists that they have read. Of a property that decides others, only a new value counts.
  enum class Setting { Plain, DecidesOthers, Fixed } setting = Setting::Plain;  // Fixed: it can be set to what it is
  const char* kept_as = nullptr;  // the value of the key, where its name is not that of the property
  // The functional level of the last Windows release that lists the property. Any cluster accepts a value for it.
  std::uint32_t last_level = 0xFFFF'FFFF;
  bool is_alias = false;  // a second name of another property, which no list has
};

inline const char* value_name(const Property& property) { return property.kept_as ? property.kept_as : property.name; }

// How tables spell them.
namespace property {
constexpr Property number(const char* name, std::uint64_t fallback = 0, std::uint64_t least = 0,
                          std::uint64_t most = 0xFFFF'FFFF) {
  return {name, Format::Number, true, fallback, least, most};
}
constexpr Property flag(const char* name, std::uint64_t fallback = 0) { return number(name, fallback, 0, 1); }
constexpr Property big(const char* name, std::uint64_t fallback = 0, std::uint64_t most = ~std::uint64_t{0}) {
  return {name, Format::BigNumber, true, fallback, 0, most};
}
constexpr Property text(const char* name, const char* fallback = "") {
  return {name, Format::Text, true, 0, 0, 0, fallback};
}
constexpr Property expand_text(const char* name, const char* fallback = "") {
  return {name, Format::ExpandText, true, 0, 0, 0, fallback};
}
constexpr Property text_list(const char* name, const char* fallback = "") {
  return {name, Format::TextList, true, 0, 0, 0, fallback};
}
constexpr Property bytes(const char* name) { return {name, Format::Binary, true, 0, 0, 0}; }
constexpr Property time(const char* name) { return {name, Format::Time, true, 0, 0, ~std::uint64_t{0}}; }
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
  property.kept_as = value;
  return property;
}
constexpr Property up_to_level(std::uint32_t level, Property property) {
  property.last_level = level;
  return property;
}
constexpr Property alias(Property property) {
  property.is_alias = true;
  return property;
}
constexpr Property read_only(Property property) {
  property.writable = false;
  return property;
}
}  // namespace property

}  // namespace clus::model
