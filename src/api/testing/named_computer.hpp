#pragma once
// What the operations on computers share: finding the computer of a request, and telling an administrator's command
// from the tester's.
//
// The tester stands outside the simulation, and can always cut or restore power. A request with "administrator" comes
// from the program under test, through a cmdlet, WMI or a hook. It needs a reachable computer, and counts as a call of
// the Win32 function that Windows would use: it is traced and recorded, and triggers that function's faults.
#include <functional>
#include <string>

#include "api/testing/operation.hpp"
#include "engine/computer_lookup.hpp"

namespace clus::api::testing {

// An empty name is the local computer.
Result<engine::NamedComputer> named_computer(const TestRequest& request, const std::string& name);

// Records a warning that there is no such computer, and returns it. Empty: no simulated name is near, and a similar one
// was required.
std::string warn_of_unknown_computer(const TestRequest& request, const std::string& name, bool needs_similar);

// Performs `act` as a call of `function`, one of faults::kSystemFunctions, for that computer.
Status as_call_of(const char* function, const TestRequest& request, const engine::NamedComputer& named,
                  const std::function<Status()>& act);

}  // namespace clus::api::testing
