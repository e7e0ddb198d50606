#pragma once
// Helpers for the test operations that act on a simulated computer.
//
// By default, a request comes from the test itself, and can always cut or restore power. A request with the flag
// "administrator" comes from the program under test, as through a cmdlet or WMI. Such a request can fail if the
// computer is unreachable, and is traced and fault-injected like the equivalent Win32 call, if there is one.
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

// Runs `act` as a simulated call of the Win32 `function` on the computer `named`: traces the call, and triggers the
// faults injected into that function. `function` is one of faults::kSystemFunctions.
Status as_call_of(const char* function, const TestRequest& request, const engine::NamedComputer& named,
                  const std::function<Status()>& act);

}  // namespace clus::api::testing
