#pragma once
// Refuses what is too large for the registry. Each refusal has a cause that names its limit.
#include <cstddef>
#include <string_view>

#include "base/limit.hpp"
#include "base/text.hpp"
#include "model/registry/read.hpp"
#include "model/registry/registry.hpp"

namespace clus::model::registry {

// The bytes that one batch may read. Without a bound, thousands of commands could each ask for the largest value.
inline constexpr std::size_t kMaxReadBytes = std::size_t{64} << 20U;

// Returns whether a text has more characters than that. No character takes less than a byte.
inline bool is_longer(std::string_view utf8, std::size_t characters) {
  return utf8.size() > characters && to_utf16(utf8).size() > characters;
}

inline Error refuse_value_name(Error error) {
  return limit::exceeded(error, "The name of a value has", limit::count(kMaxValueName, "characters"), "Shorten it.");
}

inline Status check_data(std::size_t bytes) {
  if (bytes <= kMaxData) return {};
  return limit::exceeded(Error::NoSystemResources, "The data of a value has", limit::mebibytes(kMaxData),
                         "Divide it among several values.");
}

inline Status check_value_size(std::string_view name, std::size_t bytes) {
  return is_longer(name, kMaxValueName) ? refuse_value_name(Error::InvalidParameter) : check_data(bytes);
}

inline Error refuse_batch(std::string_view what, std::string_view most) {
  return limit::exceeded(Error::NoSystemResources, what, most, "Divide it into several batches.");
}

// `bytes`: of the names and the data of all commands.
inline Status check_batch_size(std::size_t commands, std::size_t bytes) {
  if (commands > kMaxCommands) return refuse_batch("The batch has", limit::count(kMaxCommands, "commands"));
  if (bytes > kMaxBatchBytes)
    return refuse_batch("The names and data of the batch have", limit::mebibytes(kMaxBatchBytes));
  return {};
}

inline Error refuse_names_to_read() {
  return refuse_batch("The paths and names of the read batch have", limit::mebibytes(store::kMaxTxnBytes));
}

// `bytes`: of the paths and names of all commands.
inline Status check_read_batch_size(std::size_t commands, std::size_t bytes) {
  if (commands > kMaxReads) return refuse_batch("The read batch has", limit::count(kMaxReads, "commands"));
  return bytes > store::kMaxTxnBytes ? refuse_names_to_read() : Error::None;
}

}  // namespace clus::model::registry
