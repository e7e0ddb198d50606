#pragma once
// Lets the library open its files and kernel objects under the process's account, even if the calling thread
// impersonates a client. All threads share these objects, and the client may have no right to open them.

namespace clus {

// Suspends the thread's impersonation while this object lives. Instances may nest. Do not run an application's callback
// meanwhile. Preserves the last error. Does nothing outside Windows.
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
