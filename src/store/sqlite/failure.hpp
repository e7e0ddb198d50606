#pragma once
// How errors travel inside this folder: as an exception whose cause is told where it is thrown, caught where the store
// is entered, so that every lock, statement and transaction on the way is let go. None leaves the store.
#include <exception>
#include <new>
#include <string>

#include "base/cause.hpp"
#include "base/result.hpp"

namespace clus::store {

struct Failure {
  Error error;
};

// What can be done about a full disk, a damaged database and a path that is too long is said in front of the message.
[[noreturn]] void fail(Error error, const std::string& message);

// Fails with NotEnoughMemory if this errno says that no further file can be opened.
void fail_if_out_of_descriptors(int code, const std::string& message);

#if !defined(_WIN32)
// While one exists, nobody is told why this thread fails: it expects that, and tries again.
class QuietFailures {
 public:
  QuietFailures() noexcept;
  QuietFailures(const QuietFailures&) = delete;
  QuietFailures& operator=(const QuietFailures&) = delete;
  ~QuietFailures();
};
#endif

template <class Body>
auto contain(Body&& body) noexcept -> decltype(body()) {
  try {
    return body();
  } catch (const Failure& failure) {
    return failure.error;
  } catch (const std::bad_alloc&) {
    return cause::tell(Error::NotEnoughMemory, "There is not enough memory.");
  } catch (const std::exception& e) {
    return cause::tell(Error::InternalError, e.what());
  }
}

}  // namespace clus::store
