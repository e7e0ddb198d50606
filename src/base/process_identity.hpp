#pragma once
// The library's files and kernel objects belong to the account of the process, even if the calling thread impersonates
// a client: all threads share them, and the client may have no right to open anything.

namespace clus {

// Suspends the thread's impersonation for a scope. Scopes may nest, and must not run a callback of the program.
// Preserves the last error. Does nothing on other systems than Windows.
class [[maybe_unused]] ProcessIdentity {
#if defined(_WIN32)
 public:
  ProcessIdentity() noexcept;
  ProcessIdentity(const ProcessIdentity&) = delete;
  ProcessIdentity& operator=(const ProcessIdentity&) = delete;
  ~ProcessIdentity();

 private:
  void* client_token_ = nullptr;
#endif
};

}  // namespace clus
