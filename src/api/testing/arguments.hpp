#pragma once
// Validates the JSON arguments of a test request against the operation's parameters, so that handlers can trust the
// types.
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "base/text.hpp"

namespace clus::api::testing {

using Json = nlohmann::ordered_json;

struct Parameter {
  // The JSON type of an argument. A Number is an unsigned 32-bit integer, a Revision an unsigned 63-bit one, and a Code
  // either a Number or a string.
  enum class Type { Flag, Number, Revision, Code, Text, Numbers, Texts, TextOrTexts, Objects, NamedObjects };
  std::string_view name;
  Type type;
  bool is_required = false;
};
using Parameters = std::vector<Parameter>;

inline constexpr std::size_t kMostRequestBytes = 8 << 20;

// Fails with NotEnoughMemory unless `bytes` can be allocated. Call this before parsing JSON: the destructor of a JSON
// value allocates, so running out of memory there would terminate the process.
Status check_free_memory(std::size_t bytes);

// Parses a JSON object, and validates its members against `parameters`. Fails with InvalidParameter or NotEnoughMemory.
// Null members count as missing, and are removed.
Result<Json> read_arguments(std::string_view text, const Parameters& parameters);
Status check_members(Json& object, const Parameters& parameters);

// Records `why` as the explanation for the caller, and returns InvalidParameter.
Error refuse_argument(const std::string& why);

// Returns ` Did you mean "X"?` for the known word that is most similar to `written`, or an empty string if none is
// close.
std::string suggestion_for(std::string_view written, const std::vector<std::string_view>& known);

}  // namespace clus::api::testing
