#pragma once
// Takes the values of the configuration's JSON reader apart, makes such values, and prints them for people.
#include <cstdint>
#include <string>

#include "description.hpp"

namespace clusctl::file {

using clus::config::JsonArray;
using clus::config::JsonMember;
using clus::config::JsonNumber;
using clus::config::JsonObject;
using clus::config::JsonValue;

// Throws the mistake of a text that is no JSON.
JsonValue parse_json(std::string_view bytes);

// Each refuses a value of another form.
[[noreturn]] void refuse_value(const JsonValue& value, const Place& place, const std::string& expected);
[[noreturn]] void refuse_key(const std::string& key, const Place& place, const Names& known);
const JsonObject& as_object(const JsonValue& value, const Place& place);
const JsonArray& as_array(const JsonValue& value, const Place& place);
const std::string& as_text(const JsonValue& value, const Place& place);  // not empty, without control characters
bool as_flag(const JsonValue& value, const Place& place);
Place place_in(const JsonArray& array, std::size_t index, const Place& place);

JsonValue json_text(std::string text);
JsonValue json_number(std::uint64_t number);
JsonValue json_texts(const Names& texts);

std::string in_one_line(const JsonValue& value);

// Puts whatever fits into 120 columns on one line. The text ends with a line feed.
std::string in_lines(const JsonValue& value);

}  // namespace clusctl::file
