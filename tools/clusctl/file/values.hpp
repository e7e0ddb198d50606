#pragma once
// The value of a property or of the registry, as the file has it.
#include "json_tree.hpp"

namespace clusctl::file {

Setting text_setting(std::string name, std::string_view text);
Setting number_setting(std::string name, std::uint32_t number);

// A setting that is missing reads as empty, or as 0.
std::string text_of(const Settings& settings, std::string_view name);
Names texts_of(const Settings& settings, std::string_view name);
std::uint32_t number_of(const Settings& settings, std::string_view name);

Names texts_in(std::string_view data);

Setting read_setting(const std::string& name, const JsonValue& value, const Place& place);

// Gives the bytes as such where no other form would read back as the same.
JsonValue json_of(const Setting& setting);

JsonValue schema_of_settings();

// Judges by the name of the value, the path of its key, and by texts such as "Password=".
bool is_secret(const Setting& setting, std::string_view path = {});

}  // namespace clusctl::file
