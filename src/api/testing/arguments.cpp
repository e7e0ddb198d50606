#include "api/testing/arguments.hpp"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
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

// Returns null if `value` has the given type, otherwise a description of that type for the error message.
const char* missed_type(const Json& value, Parameter::Type type) {
  using Type = Parameter::Type;
  switch (type) {
    case Type::Flag:
      return value.is_boolean() ? nullptr : "true or false";
    case Type::Number:
      return is_dword_argument(value) ? nullptr : "a number from 0 to 4294967295";
    case Type::Revision:
      return value.is_number_unsigned() && value.get<std::int64_t>() >= 0 ? nullptr
                                                                          : "a whole number that is not negative";
    case Type::Code:
      return is_dword_argument(value) || is_text_argument(value) ? nullptr : "a number or a name";
    case Type::Text:
      return is_text_argument(value) ? nullptr : "a string";
    case Type::Numbers:
      return is_array_of(value, is_dword_argument) ? nullptr : "an array of numbers";
    case Type::Texts:
      return is_array_of(value, is_text_argument) ? nullptr : "an array of strings";
    case Type::TextOrTexts:
      return is_text_argument(value) || is_array_of(value, is_text_argument) ? nullptr
                                                                             : "one string or an array of them";
    case Type::NamedObjects:
      return value.is_object() && std::all_of(value.begin(), value.end(), std::mem_fn(&Json::is_object))
                 ? nullptr
                 : "an object whose members are objects";
    case Type::Objects:
      break;
  }
  return is_array_of(value, [](const Json& each) { return each.is_object(); }) ? nullptr : "an array of objects";
}

std::string list_of_known(const std::vector<std::string_view>& names) {
  std::string list;
  for (const std::string_view each : names) list.append(list.empty() ? "" : ", ").append(each);
  return list.empty() ? list : " The known ones are: " + list + ".";
}

// Checks the syntax and size of a JSON request without building it in memory. Depth and member count are limited
// because the JSON library copies values recursively, and finds members by linear search.
class RequestCheck final : public nlohmann::json_sax<Json> {
 public:
  std::string problem;
  std::size_t values = 0;

  bool null() override { return count(); }
  bool boolean(bool) override { return count(); }
  bool number_integer(number_integer_t) override { return count(); }
  bool number_unsigned(number_unsigned_t) override { return count(); }
  bool number_float(number_float_t, const string_t&) override { return count(); }
  bool string(string_t&) override { return count(); }
  bool binary(binary_t&) override { return count(); }
  bool start_object(std::size_t) override { return enter(); }
  bool start_array(std::size_t) override { return enter(); }
  bool end_object() override { return leave(); }
  bool end_array() override { return leave(); }
  bool key(string_t&) override { return is_within(++members_.back(), 256, "members in an object"); }
  bool parse_error(std::size_t position, const std::string&, const Json::exception&) override {
    problem = " There is a syntax error at byte " + std::to_string(position) + ".";
    return false;
  }

 private:
  bool is_within(std::size_t number, std::size_t most, const char* what) {
    if (number > most) problem = " The limit is " + std::to_string(most) + ' ' + what + '.';
    return number <= most;
  }
  bool count() { return is_within(++values, 500'000, "values"); }
  bool enter() {
    members_.push_back(0);
    return is_within(members_.size(), 16, "levels") && count();
  }
  bool leave() {
    members_.pop_back();
    return true;
  }

  std::vector<std::size_t> members_;  // number of members parsed so far in each enclosing JSON container
};

}  // namespace

Status check_free_memory(std::size_t bytes) {
  void* volatile probe = std::malloc(bytes);
  const bool is_free = probe != nullptr;
  std::free(probe);
  return is_free ? Error::None : Error::NotEnoughMemory;
}

Error refuse_argument(const std::string& why) { return cause::keep(Error::InvalidParameter, why); }

std::string suggestion_for(std::string_view written, const std::vector<std::string_view>& known) {
  const std::string_view meant = config::nearest(written, known);
  return meant.empty() ? std::string() : " Did you mean " + in_quotes(meant) + "?";
}

Status check_members(Json& object, const Parameters& parameters) {
  std::vector<std::string_view> known;
  for (const Parameter& each : parameters) known.push_back(each.name);
  for (const auto& member : object.items())
    if (std::find(known.begin(), known.end(), member.key()) == known.end())
      return refuse_argument("There is no argument " + in_quotes(member.key()) + "." +
                             suggestion_for(member.key(), known) + list_of_known(known));
  for (const Parameter& each : parameters) {
    const std::string name(each.name);
    if (!object.contains(name) || object[name].is_null()) {
      if (each.is_required) return refuse_argument("The argument " + in_quotes(name) + " is missing.");
      object.erase(name);
    } else if (const char* const wanted = missed_type(object[name], each.type)) {
      return refuse_argument("The argument " + in_quotes(name) + " must be " + wanted + ".");
    }
  }
  return {};
}

Result<Json> read_arguments(std::string_view text, const Parameters& parameters) {
  constexpr std::size_t kBytesPerValue = 256, kCopies = 4, kForTheReply = 4 << 20;
  const std::string expected = R"(The arguments must be a JSON object in UTF-8, such as {"node": "N1"}.)";
  if (text.size() > kMostRequestBytes) return refuse_argument("The arguments exceed the limit of 8 MiB.");
  if (text.empty()) text = "{}";
  RequestCheck check;
  if (!Json::sax_parse(text, &check)) return refuse_argument(expected + check.problem);
  if (!check_free_memory(check.values * kBytesPerValue + text.size() * kCopies + kForTheReply))
    return Error::NotEnoughMemory;
  Json arguments = Json::parse(text);
  if (!arguments.is_object()) return refuse_argument(expected);
  if (const Status checked = check_members(arguments, parameters); !checked) return checked.error();
  return arguments;
}

}  // namespace clus::api::testing
