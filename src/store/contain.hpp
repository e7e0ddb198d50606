#pragma once
// Converts exceptions to errors at the store's interface, because its callers do not expect exceptions.
#include <exception>
#include <utility>

#include "base/error.hpp"

namespace clus::store {

// Runs `body`, which returns a Result. Returns `error` if the body throws a std::exception, as when memory runs out.
template <class Body>
auto contain(Error error, Body&& body) noexcept -> decltype(body()) {
  try {
    return std::forward<Body>(body)();
  } catch (const std::exception&) {
    return error;
  }
}

}  // namespace clus::store
