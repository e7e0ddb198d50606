#pragma once
// Failure is the exception of the CIM engine. Each WMI front end converts it to its own kind of error.
//
// A Failure can be stored and passed to another thread. It carries both a WMI code and the error of the C API, because
// COM reports an HRESULT, MI a CIM status, and PowerShell all three. Its message is written for the user.
#include <cstdint>
#include <stdexcept>
#include <string>

namespace clus::cim {

// WMI's error codes, with the values of WBEM_E_*.
enum class Code : std::uint32_t {
  Failed = 0x8004'1001,
  NotFound = 0x8004'1002,
  AccessDenied = 0x8004'1003,
  TypeMismatch = 0x8004'1005,
  InvalidParameter = 0x8004'1008,
  NotSupported = 0x8004'100C,
  InvalidNamespace = 0x8004'100E,
  InvalidClass = 0x8004'1010,
  InvalidQuery = 0x8004'1017,
  InvalidQueryType = 0x8004'1018,
  ReadOnly = 0x8004'1023,
  InvalidMethod = 0x8004'102E,
  Cancelled = 0x8004'1032,
  InvalidPath = 0x8004'103A,
  QueueOverflow = 0x8004'1063,
  LocalCredentials = 0x8004'1064,
};

class Failure : public std::runtime_error {
 public:
  Failure(Code code, const std::string& message, std::uint32_t win32 = 0)
      : std::runtime_error(message), code_(code), win32_(win32) {}

  Code code() const { return code_; }
  std::uint32_t win32() const { return win32_; }  // the error that the cluster API returned, or 0
  std::uint32_t hresult() const;
  std::uint32_t cim_status() const;  // the status code of DMTF DSP0200, which is also the MI_Result

  // Returns a copy of this failure with `sentence` prepended to its message.
  Failure after(const std::string& sentence) const { return {code_, sentence + ' ' + what(), win32_}; }

 private:
  Code code_;
  std::uint32_t win32_;
};

Failure invalid_query(const std::string& cause);
Failure not_supported(const std::string& call);

// Returns up to 80 bytes of a client's text in quotes, for use in an error message.
std::string excerpt(std::string_view text);

}  // namespace clus::cim
