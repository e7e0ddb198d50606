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
    UnconfiguredNetwork,  // a network without DHCP was given no address; Error::subject is its subnet
    RejectedNode,         // a node cannot join the cluster; Error::subject names it
    AddressInUse,         // an IP address is taken; Error::subject is the address
    AddressOnNoNetwork,   // no cluster network contains the IP address in Error::subject
    WitnessNotCreated,    // the witness resource named in Error::subject could not be created
    WitnessNotStarted     // the witness resource named in Error::subject did not come online
  };

  std::uint32_t code = 0;  // a Win32 error; 0 if a task detected a problem for which the API has no code
  std::string cause{};     // an explanation in whole sentences; empty if the library gave none
  Kind kind = Kind::Call;
  std::string subject{};
};

// Throws `error`. Each binary (clusctl, the WMI library) defines this function, and throws a type that derives from
// both Error and its own exception class. Shared code can then catch Error, and the binary its own class.
[[noreturn]] void raise(const Error& error);

}  // namespace clus::client
