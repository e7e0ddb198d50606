#pragma once
// Windows' error codes for programs and services, and the exception by which drivers report a failure.
#include <exception>
#include <stdexcept>
#include <string>

#include "runner/driver.hpp"

namespace clus::runner::processes {

constexpr Error kBadExeFormat = from_win32(193);
constexpr Error kBadDirectory = from_win32(267);
constexpr Error kServiceTimeout = from_win32(1053);
constexpr Error kServiceDisabled = from_win32(1058);
constexpr Error kNoSuchService = from_win32(1060);
constexpr Error kServiceNotActive = from_win32(1062);
constexpr Error kProcessAborted = from_win32(1067);
constexpr Error kServiceDependencyFailed = from_win32(1068);

struct Failure : std::runtime_error {
  Failure(Error code, const std::string& why) : std::runtime_error(why), status(code) {}
  Error status;
};

// Runs `work`, and converts any exception that it throws into a failed Outcome.
template <class Work>
Outcome outcome_of(const Work& work) {
  try {
    work();
    return {};
  } catch (const Failure& failure) {
    return {failure.status, failure.what()};
  } catch (const std::exception& error) {
    return {Error::NoSystemResources, std::string("The runner hit a system error: ") + error.what() + '.'};
  }
}

}  // namespace clus::runner::processes
