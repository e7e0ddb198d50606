#pragma once
// A call of the host into the DLL, and what comes of it.
#include <limits>

#include "base/clock.hpp"
#include "host/terms.hpp"

namespace clus::host {

inline constexpr Millis kNever = std::numeric_limits<Millis>::max();

using Handle = std::uintptr_t;  // of a resource, as the DLL knows it; 0: none
using Event = std::intptr_t;    // a handle to wait for, or a file descriptor; 0: none

enum class Entry {
  Load,
  Startup,
  Open,
  Close,
  Online,
  Offline,
  Terminate,
  LooksAlive,
  IsAlive,
  Arbitrate,
  Release,
  ResourceControl,
  ResourceTypeControl,
};

inline std::string name_of(Entry entry) {
  constexpr const char* kNames[] = {
      "the loading",        "Startup",    "Open",    "Close",     "Online",  "Offline",
      "Terminate",          "LooksAlive", "IsAlive", "Arbitrate", "Release", "ResourceControl",
      "ResourceTypeControl"};
  return kNames[static_cast<int>(entry)];
}

struct Call {
  Entry entry = Entry::Load;
  std::uint64_t request = 0;  // that the outcome answers as it is; 0: none
  Control control{};
  Hints hints{};
  Handle handle = 0;
  std::string name{};  // of the resource
  std::string type{};
  std::uint64_t number = 0;
};

struct Outcome {
  Answer answer{};  // a check that is false has Error::ResourceFailed
  Event event = 0;  // of Online
};

// What SetResourceStatus may say.
enum class Reported { Online, Offline, Failed, OnlinePending, OfflinePending, NotOnThisNode, NotOnAnyNode, Unknown };

struct Report {
  Reported state = Reported::Unknown;
  std::uint32_t checkpoint = 0;
  Event event = 0;
  std::uint32_t code = 0;  // ApplicationSpecificErrorCode
};

}  // namespace clus::host
