#include "api/testing/arguments.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "config/nearest.hpp"

namespace clus::api::testing {
namespace {

bool is_dword_argument(const Json& value) {
  return value.is_number_unsigned() && value.get<std::uint64_t>() <= std::numeric_limits<std::uint32_t>::max();
}

bool is_text_argument(const Json& value) {
  return value.is_string() && value.get_ref<const std::string&>().find('\0') == std::string::npos;
}

bool is_array_of(const Json& value, bool (*fits)(const Json&)) {
  return value.is_array() && std::all_of(value.begin(), value.end(), fits);
}

// Returns what the value has to be; null: it is that.
const char* missed_type(const Json& value, Parameter::Type type) {
  using Type = Parameter::Type;
  switch (type) {
    case Type::Flag:
      return value.is_boolean() ? nullptr : "true or false";
    case Type::Number:
      return is_dword_argument(value) ? nullptr : "a number from 0 to 4294967295";
    case Type::Revision:
      return value.is_number_unsigned() && value.get<std::int64_t>() >= 0 ? nullptr : "a revision";
    case Type::Code:
      return is_dword_argument(value) || is_text_argument(value) ? nullptr : "a number or a name";
    case Type::Text:
      return is_text_argument(value) ? nullptr : "a string";
    case Type::Numbers:
      return is_array_of(value, is_dword_argument) ? nullptr : "an array of numbers";
    case Type::Texts:
      return is_array_of(value, is_text_argument) ? nullptr : "an array of strings";
    case Type::NamedObjects:
      return value.is_object() && std::all_of(value.begin(), value.end(), std::mem_fn(&Json::is_object))
                 ? nullptr
                 : "an object whose members are objects";
    case Type::Objects:
      break;
  }
  return is_array_of(value, [](const Json& each) { return each.is_object(); }) ? nullptr : "an array of objects";
}

}  // namespace

Error refuse_argument(const std::string& why) { return cause::keep(Error::InvalidParameter, why); }

std::string quoted_name(std::string_view name) { return '"' + printable(name) + '"'; }

std::string suggestion_for(std::string_view written, const std::vector<std::string_view>& known) {
  const std::string_view meant = config::nearest(written, known);
  return meant.empty() ? std::string() : " Did you mean " + quoted_name(meant) + "?";
}

Status check_members(Json& object, const Parameters& parameters) {
  std::vector<std::string_view> known;
  for (const Parameter& each : parameters) known.push_back(each.name);
  for (const auto& member : object.items())
    if (std::find(known.begin(), known.end(), member.key()) == known.end())
      return refuse_argument("There is no argument " + quoted_name(member.key()) + "." +
                             suggestion_for(member.key(), known));
  for (const Parameter& each : parameters) {
    const std::string name(each.name);
    if (!object.contains(name) || object[name].is_null()) {
      if (each.is_required) return refuse_argument("The argument " + quoted_name(name) + " is missing.");
      object.erase(name);
    } else if (const char* const wanted = missed_type(object[name], each.type)) {
      return refuse_argument("The argument " + quoted_name(name) + " must be " + wanted + ".");
    }
  }
  return {};
}

// The depth is limited because a JSON value is copied by recursion.
Result<Json> read_arguments(std::string_view text, const Parameters& parameters) {
  constexpr int kDeepest = 16;
  bool is_too_deep = false;
  const auto keeps = [&](int depth, Json::parse_event_t, const Json&) {
    is_too_deep = is_too_deep || depth > kDeepest;
    return !is_too_deep;
  };
  Json arguments = text.empty() ? Json::object() : Json::parse(text, keeps, /*allow_exceptions=*/false);
  if (is_too_deep || !arguments.is_object())
    return refuse_argument(R"(The arguments must be a JSON object in UTF-8, such as {"node": "N1"}.)");
  if (const Status checked = check_members(arguments, parameters); !checked) return checked.error();
  return arguments;
}

}  // namespace clus::api::testing
