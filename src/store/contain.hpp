#pragma once
// No exception leaves the store: who calls it is not prepared for one.
#include <exception>
#include <utility>

#include "base/error.hpp"

namespace clus::store {

// Runs a body that returns a Result. `error` stands for whatever it throws, which is want of memory or of file handles.
template <class Body>
auto contain(Error error, Body&& body) noexcept -> decltype(body()) {
  try {
    return std::forward<Body>(body)();
  } catch (const std::exception&) {
    return error;
  }
}

}  // namespace clus::store
