#pragma once
// Replaces the result of an exported function with an error, the way its prototype reports one.
// Call these on the thread of that call, because the last error and the cause are per thread.
#include <string_view>

#include "api/trace/watch.hpp"
#include "engine/export_call.hpp"

namespace clus::api::trace {

// Sets the last error and the cause, and returns the result.
Word failed_result(std::string_view prototype, std::uint32_t error, std::string_view why) noexcept;

// Closes the handles of a reply that the program does not get.
void discard_reply(std::string_view prototype, std::span<const Word> arguments, Word result) noexcept;

// Does both for a call that has triggered a fault with a lost reply. `watch` may be null.
Word lose_reply(const engine::ExportCall& call, Word result, Watch* watch) noexcept;

// Returns whether a call with this result has done its work, or begun it.
bool takes_effect(std::uint32_t code) noexcept;
bool takes_effect(std::string_view prototype, Word result) noexcept;

}  // namespace clus::api::trace
