#pragma once
// Replaces the result of an exported function with an error, in the form that its return type requires. Call these
// functions on the API call's thread, because the last error and the error cause are per thread.
#include <string_view>

#include "api/trace/watch.hpp"
#include "engine/export_call.hpp"

namespace clus::api::trace {

// Returns the failure value for the prototype's return type. Sets the error cause and, where needed, the last error.
Word failed_result(std::string_view prototype, std::uint32_t error, std::string_view why) noexcept;

// Closes the handles that a call has returned, when an injected fault withholds its reply from the program.
void discard_reply(std::string_view prototype, std::span<const Word> arguments, Word result) noexcept;

// Simulates a lost reply for an API call that has run: closes the handles that the call returned, and returns the
// injected error. `watch` may be null.
Word lose_reply(const engine::ExportCall& call, Word result, Watch* watch) noexcept;

// Returns whether a call with this result has done its work, or begun it.
bool takes_effect(std::uint32_t code) noexcept;
bool takes_effect(std::string_view prototype, Word result) noexcept;

}  // namespace clus::api::trace
