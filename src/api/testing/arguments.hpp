#pragma once
// Checks the JSON of a request against the parameters of its operation, so that the operation can trust the types.
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace clus::api::testing {

using Json = nlohmann::ordered_json;

struct Parameter {
  // A Number has 32 bits and a Revision 63; neither is negative. A Code is a Number or a Text.
  enum class Type { Flag, Number, Revision, Code, Text, Numbers, Texts, TextOrTexts, Objects, NamedObjects };
  std::string_view name;
  Type type;
  bool is_required = false;
};
using Parameters = std::vector<Parameter>;

inline constexpr std::size_t kMostRequestBytes = 8 << 20;

// Fails with NotEnoughMemory unless so much is free. A JSON value allocates in its destructor, which cannot fail, so
// memory must not run out while one exists.
Status check_free_memory(std::size_t bytes);

// Each fails with InvalidParameter and a cause. Members that are null count as missing, and are removed.
Result<Json> read_arguments(std::string_view text, const Parameters& parameters);
Status check_members(Json& object, const Parameters& parameters);

// Returns InvalidParameter with this cause.
Error refuse_argument(const std::string& why);

// Returns a name in quotes, fit for a cause.
std::string quoted_name(std::string_view name);

// Returns the sentence that suggests the nearest known word, after a blank; empty: none is near.
std::string suggestion_for(std::string_view written, const std::vector<std::string_view>& known);

}  // namespace clus::api::testing
