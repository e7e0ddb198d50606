#pragma once
// Refusal is the exception by which a clusnode command fails. main() prints its message for the operator.
#include <stdexcept>
#include <string>
#include <type_traits>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/result.hpp"

namespace clus::node {

struct Refusal : std::runtime_error {
  using std::runtime_error::runtime_error;
};

inline constexpr char kInNoSite[] =
    "This machine is not in a site. \"clusnode init\" creates one, and \"clusnode join MACHINE\" joins one.";

inline std::string in_words(Error error) {
  const std::string_view text = cause::kept_for(error);
  return text.empty() ? "The call failed with " + error_in_words(error) + "." : std::string(text);
}

// Returns the result's value, or throws a Refusal that explains its error.
template <class T>
T must(Result<T> result) {
  if (!result) throw Refusal(in_words(result.error()));
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

}  // namespace clus::node
