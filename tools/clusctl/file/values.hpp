#pragma once
// Creates and reads property and registry values, and converts them to and from a cluster file's JSON.
#include "json_tree.hpp"

namespace clusctl::file {

Setting text_setting(std::string name, std::string_view text);
Setting number_setting(std::string name, std::uint32_t number);

// text_of(), texts_of() and number_of() return an empty value or 0 if the setting is missing.
std::string text_of(const Settings& settings, std::string_view name);
Names texts_of(const Settings& settings, std::string_view name);
std::uint32_t number_of(const Settings& settings, std::string_view name);

Names texts_in(std::string_view data);

Setting read_setting(const std::string& name, const JsonValue& value, const Place& place);

// Converts a value to JSON. Falls back to {"binary": ...} if no other form would read back as the same bytes.
JsonValue json_of(const Setting& setting);

JsonValue schema_of_settings();

// Returns whether a value counts as a secret: the arguments of a program always do, and so does a value whose name,
// registry key's `path`, or contents, such as "Password=", suggest one.
bool is_secret(const Setting& setting, std::string_view path = {});

}  // namespace clusctl::file
