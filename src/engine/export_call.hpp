#pragma once
// Describes a call of an exported function, so that injected faults can be matched against the call.
#include <cstdint>
#include <span>

namespace clus::faults {
struct FunctionCall;
}

namespace clus::engine {

// An API call in progress: its function and raw arguments. To keep calls cheap, the arguments are decoded only when the
// call is matched against injected faults.
struct ExportCall {
  const char* function = nullptr;
  const char* prototype = nullptr;
  std::span<const std::uint64_t> arguments{};
  // Decodes `arguments` for matching against faults. May be null.
  void (*read_arguments)(const ExportCall&, faults::FunctionCall&) = nullptr;

  // Set by an injected fault that lets the call take effect but loses its reply: the fault's number, and the error code
  // to return instead.
  mutable std::uint32_t losing_fault = 0, lost_reply_code = 0;
};

// Which API calls ignore injected faults, without using them up: none, read-only calls, or all.
enum class Bypass { None, Reads, All };
void bypass_function_faults(Bypass calls);

// Returns whether this thread's API calls, or its read-only ones, ignore injected faults. If so, the caller is a test
// tool, not the program under test.
bool bypasses_function_faults();

}  // namespace clus::engine
