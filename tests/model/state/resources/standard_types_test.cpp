// What the tables of types and their private properties say fits together.
#include "model/catalog/standard_types.hpp"

#include <gtest/gtest.h>

#include <set>
#include <string>

#include "base/text.hpp"
#include "model/catalog/private_properties.hpp"

namespace clus::model {
namespace {

const Property* property_of(const char* type, std::string_view name) {
  for (const Property& property : private_properties(type))
    if (property.name == name) return &property;
  return nullptr;
}

TEST(StandardTypes, are_found_by_their_name_in_any_case_and_no_other) {
  ASSERT_NE(find_standard_type("network name"), nullptr);
  EXPECT_STREQ(find_standard_type("network name")->name, "Network Name");
  EXPECT_EQ(find_standard_type("Network Name "), nullptr);
  EXPECT_EQ(find_standard_type(""), nullptr);
}

TEST(StandardTypes, have_names_of_their_own) {
  std::set<std::string> names;
  for (const StandardType& type : standard_types()) EXPECT_TRUE(names.insert(fold_case(type.name)).second) << type.name;
  EXPECT_EQ(names.size(), 33u);
}

TEST(StandardTypes, need_what_there_is) {
  for (const StandardType& type : standard_types())
    for (const Need& need : type.needs) {
      EXPECT_NE(need.resource_class == ResourceClass::Unknown, need.types[0] == nullptr)
          << type.name << ": a class or types";
      for (const char* other : need.types)
        EXPECT_TRUE(!other || find_standard_type(other)) << type.name << " needs " << other;
    }
}

TEST(StandardTypes, require_properties_that_are_described) {
  for (const StandardType& type : standard_types()) {
    if (private_properties(type.name).empty()) continue;  // of the type nothing but the required ones is known
    for (const AnyOf& one : type.required)
      for (const char* name : one) EXPECT_TRUE(!name || property_of(type.name, name)) << type.name << "/" << name;
  }
}

TEST(StandardTypes, only_witnesses_can_be_quorum_resources) {
  std::set<std::string> capable;
  for (const StandardType& type : standard_types())
    if (type.characteristics & characteristic::kQuorum) capable.insert(type.name);
  EXPECT_EQ(capable, (std::set<std::string>{"Cloud Witness", "File Share Witness", "Physical Disk"}));
}

TEST(PrivateProperties, of_a_type_that_is_not_known_are_none) {
  EXPECT_TRUE(private_properties("No Such Type").empty());
  EXPECT_TRUE(private_properties("File Server").empty());
}

TEST(PrivateProperties, say_once_what_each_is_and_within_their_range) {
  for (const StandardType& type : standard_types()) {
    std::set<std::string> names;
    for (const Property& property : private_properties(type.name)) {
      const std::string what = std::string(type.name) + "/" + property.name;
      EXPECT_TRUE(names.insert(fold_case(property.name)).second) << what;
      EXPECT_LE(property.least, property.most) << what;
      const bool is_number = property.format == Format::Number || property.format == Format::BigNumber;
      if (!is_number) {
        EXPECT_EQ(property.fallback, 0u) << what;
      } else if (property.fallback != 0xFFFF'FFFF) {  // which says that there is none, whatever the range
        EXPECT_TRUE(property.least <= property.fallback && property.fallback <= property.most) << what;
      }
    }
  }
}

TEST(PrivateProperties, have_the_formats_ranges_and_defaults_of_their_pages) {
  const Property* ttl = property_of("Network Name", "HostRecordTTL");
  ASSERT_TRUE(ttl);
  EXPECT_EQ(ttl->format, Format::Number);
  EXPECT_EQ(ttl->fallback, 1200u);
  EXPECT_TRUE(ttl->writable);
  const Property* threshold = property_of("Network Name", "TimerCallbackAdditionalThreshold");
  ASSERT_TRUE(threshold);
  EXPECT_EQ(threshold->most, 0x7FFF'FFFFu);
  EXPECT_FALSE(property_of("IP Address", "LeaseExpiresTime")->writable);
  EXPECT_EQ(property_of("IP Address", "LeaseExpiresTime")->format, Format::Time);
  EXPECT_TRUE(property_of("IPv6 Address", "PrefixLength")->writable) << "it has to be set, whatever its page says";
  EXPECT_STREQ(property_of("wins service", "BackupPath")->text, "%SystemRoot%\\wins\\backup");
  EXPECT_EQ(property_of("Virtual Machine Configuration", "DependsOnSharedVolumes")->format, Format::TextList);
  EXPECT_EQ(property_of("Physical Disk", "MaxIoLatency")->least, 1000u);
}

}  // namespace
}  // namespace clus::model
