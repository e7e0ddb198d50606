#pragma once
// Types that describe a call from the resource host into the DLL, and the call's result.
#include <limits>

#include "base/clock.hpp"
#include "host/terms.hpp"

namespace clus::host {

inline constexpr Millis kNever = std::numeric_limits<Millis>::max();

using Handle = std::uintptr_t;  // the RESOURCE_HANDLE that the DLL passes to callbacks; 0 for none
using Event = std::intptr_t;    // a Windows event handle or a file descriptor; 0 for none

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
  ResourceControl,
  ResourceTypeControl,
};

inline std::string name_of(Entry entry) {
  constexpr const char* kNames[] = {"the loading",
                                    "Startup",
                                    "Open",
                                    "Close",
                                    "Online",
                                    "Offline",
                                    "Terminate",
                                    "LooksAlive",
                                    "IsAlive",
                                    "ResourceControl",
                                    "ResourceTypeControl"};
  return kNames[static_cast<int>(entry)];
}

struct Call {
  Entry entry = Entry::Load;
  std::uint64_t request = 0;  // number of the parent's request to answer with this call's result; 0 for none
  Control control{};
  Hints hints{};
  Handle handle = 0;
  std::string name{};  // resource name
  std::string type{};
  std::uint64_t number = 0;
};

struct Outcome {
  Answer answer{};  // the entry point's result; Error::ResourceFailed if LooksAlive or IsAlive returned FALSE
  Event event = 0;  // the event handle that Online returned
};

// The resource states that a DLL can report with SetResourceStatus.
enum class Reported { Online, Offline, Failed, OnlinePending, OfflinePending, NotOnThisNode, NotOnAnyNode, Unknown };

struct Report {
  Reported state = Reported::Unknown;
  std::uint32_t checkpoint = 0;
  Event event = 0;
  std::uint32_t code = 0;  // ApplicationSpecificErrorCode of RESOURCE_STATUS_EX
};

}  // namespace clus::host
