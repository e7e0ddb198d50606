#pragma once
// Helpers for the test operations that act on a simulated computer.
//
// A test acts from outside the simulation, and can always cut or restore power. A request with the flag "administrator"
// comes from the program under test instead, through a cmdlet, WMI or a hooked function. It needs a reachable computer,
// and counts as a call of the equivalent Win32 function, which is traced and can trigger injected faults.
#include <functional>
#include <string>

#include "api/testing/operation.hpp"
#include "engine/computer_lookup.hpp"

namespace clus::api::testing {

// Finds the computer that answers to a name or IP address. An empty name selects the local computer.
Result<engine::NamedComputer> named_computer(const TestRequest& request, const std::string& name);

// Records and returns a warning that no simulated computer has this name. Returns an empty string instead for an IP
// address, or if `needs_similar` is set and no known name is similar.
std::string warn_of_unknown_computer(const TestRequest& request, const std::string& name, bool needs_similar);

// Runs `act` as if the program had called the Win32 `function` on that computer: traces the call, and triggers its
// injected faults. `function` is one of faults::kSystemFunctions.
Status as_call_of(const char* function, const TestRequest& request, const engine::NamedComputer& named,
                  const std::function<Status()>& act);

}  // namespace clus::api::testing
