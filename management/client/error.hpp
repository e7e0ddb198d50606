#pragma once
// How a call or a task fails.
#include <cstdint>
#include <string>

namespace clus::client {

struct Error {
  // The first is the failure of a function. Front ends have their own wording for some of the others.
  enum class Kind {
    Call,
    Argument,
    Refused,
    NotFound,
    Cancelled,
    UnconfiguredNetwork,  // `subject` is a subnet that needs an address
    RejectedNode,         // a node
    AddressInUse,         // an address
    AddressOnNoNetwork,   // an address
    WitnessNotCreated,    // a resource
    WitnessNotStarted     // a resource
  };

  std::uint32_t code = 0;  // of Win32; 0 if a task has found the fault, and the API has no code for it
  std::string cause{};     // whole sentences; empty: the library has told none
  Kind kind = Kind::Call;
  std::string subject{};
};

// Each binary defines it, and throws an exception that derives both from Error and from its own kind of failure. So a
// task can catch what it has to undo, and the front end's handlers need no conversion.
[[noreturn]] void raise(const Error& error);

}  // namespace clus::client
