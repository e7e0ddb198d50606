#pragma once
// The data types that a resource host exchanges with the process that started it. Text is UTF-8, and binary data is
// also held in std::string.
#include <cstddef>
#include <cstdint>
#include <string>

#include "base/error.hpp"
#include "base/log.hpp"

namespace clus::host {

inline constexpr Error kHostEnded = from_win32(1067);  // ERROR_PROCESS_ABORTED
inline constexpr Error kCancelled = from_win32(995);   // ERROR_OPERATION_ABORTED

inline constexpr Error kCallTimedOut = from_win32(5910);  // ERROR_RESOURCE_CALL_TIMED_OUT
inline constexpr Error kCallCrashed = from_win32(5930);   // ERROR_EXCEPTION_IN_RESOURCE_CALL

inline constexpr std::int64_t kGraceMs = 5'000;
inline constexpr std::size_t kMostControlBytes = 16u << 20;  // size limit of a control code's input and output

struct Resource {
  std::string name;
  std::string type;
  std::int64_t looks_alive_ms = 5'000;  // LooksAlive poll interval; 0 disables the polling
  std::int64_t is_alive_ms = 60'000;    // IsAlive poll interval; 0 disables the polling
  std::int64_t pending_ms = 180'000;    // PendingTimeout: maximum time between new checkpoints
  std::int64_t deadlock_ms = 300'000;   // DeadlockTimeout: if one DLL call takes longer, the host exits
  bool operator==(const Resource&) const = default;
};

enum class Check { LooksAlive, IsAlive };

// The extra arguments of the Online and Offline entry points in Resource API version 2 and later.
struct Hints {
  std::uint32_t flags = 0;    // CLUS_RESDLL_ONLINE_... or CLUS_RESDLL_OFFLINE_... flags
  std::string destination{};  // the node to which the group moves; empty if there is no move
  std::string input{};        // the entry point's input buffer, a property list
  bool operator==(const Hints&) const = default;
};

struct Control {
  std::uint32_t code = 0;
  std::string input{};
  std::uint32_t room = 0;  // output buffer size in bytes; with 0 the DLL gets a NULL buffer
  bool operator==(const Control&) const = default;
};

struct Answer {
  Error status = Error::None;
  std::string why{};     // error message; empty on success, or if `status` is the DLL's own result for a control code
  std::string output{};  // output data of a control code
  std::uint32_t needed = 0;    // BytesReturned, as the DLL set it for a control code
  bool can_arbitrate = false;  // whether the type has Arbitrate and Release; set for open() and controls
  Error of_control{};          // if a DLL call hung or crashed the host: the error of a control code
  bool operator==(const Answer&) const = default;
};

struct Line {
  log::Level level = log::Level::Info;
  std::string text{};
  std::string rule{};  // name of the rule that the DLL broke; empty for a line from LogEvent
  bool operator==(const Line&) const = default;
};

}  // namespace clus::host
