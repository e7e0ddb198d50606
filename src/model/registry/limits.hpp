#pragma once
// Checks the size limits of the cluster registry. Each error comes with a text that names the limit.
#include <cstddef>
#include <string_view>

#include "base/limit.hpp"
#include "base/text.hpp"
#include "model/registry/read.hpp"
#include "model/registry/registry.hpp"

namespace clus::model::registry {

// The most bytes that one batch may read. Without this limit, thousands of commands could each read the largest value.
inline constexpr std::size_t kMaxReadBytes = std::size_t{64} << 20U;

// Returns whether the text has more than `characters` UTF-16 code units. Comparing bytes first usually avoids the
// conversion.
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

// Checks the limits of a write batch. `bytes` is the total size of the commands' names and data.
inline Status check_batch_size(std::size_t commands, std::size_t bytes) {
  if (commands > kMaxCommands) return refuse_batch("The batch has", limit::count(kMaxCommands, "commands"));
  if (bytes > kMaxBatchBytes)
    return refuse_batch("The names and data of the batch have", limit::mebibytes(kMaxBatchBytes));
  return {};
}

inline Error refuse_names_to_read() {
  return refuse_batch("The paths and names of the read batch have", limit::mebibytes(store::kMaxTxnBytes));
}

// Checks the limits of a read batch. `bytes` is the total size of the commands' paths and names.
inline Status check_read_batch_size(std::size_t commands, std::size_t bytes) {
  if (commands > kMaxReads) return refuse_batch("The read batch has", limit::count(kMaxReads, "commands"));
  return bytes > store::kMaxTxnBytes ? refuse_names_to_read() : Error::None;
}

}  // namespace clus::model::registry
