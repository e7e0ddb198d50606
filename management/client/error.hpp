#pragma once
// The error that a failed API call or management task throws.
#include <cstdint>
#include <string>

namespace clus::client {

struct Error {
  // Classifies an error, so that front ends can choose their own message. `Call` is a plain failure of an API function.
  enum class Kind {
    Call,
    Argument,
    Refused,
    NotFound,
    Cancelled,
    UnconfiguredNetwork,  // `subject` is a subnet that needs an address
    RejectedNode,         // `subject` is the node that cannot join
    AddressInUse,         // `subject` is the IP address
    AddressOnNoNetwork,   // `subject` is the IP address
    WitnessNotCreated,    // `subject` is the witness resource
    WitnessNotStarted     // `subject` is the witness resource
  };

  std::uint32_t code = 0;  // a Win32 error; 0 if a task detected a problem for which the API has no code
  std::string cause{};     // an explanation in whole sentences; empty if the library gave none
  Kind kind = Kind::Call;
  std::string subject{};
};

// Throws `error`. Each binary defines this function, with an exception that derives from both Error and the binary's
// own failure type. So a task can catch Error to roll back, and the front end's handlers need no conversion.
[[noreturn]] void raise(const Error& error);

}  // namespace clus::client
