#pragma once
// Gives the child processes of a test fixture the same setup that `clusctl run` gives its command. The fixture owns an
// Adoption for the duration of one test. Not thread-safe.
#include "launch/children.hpp"

namespace clus::launch {

// While an Adoption exists, the programs that this process starts load our cluster libraries, provided that the caller
// sets the environment variables of setup(). This process keeps its own computer name and libraries. Programs that
// outlive the object keep running with our libraries. Only one Adoption may exist per process.
class Adoption {
 public:
  explicit Adoption(const Installation& installation);
  ~Adoption();
  Adoption(const Adoption&) = delete;
  Adoption& operator=(const Adoption&) = delete;

  const ChildSetup& setup() const { return setup_; }

 private:
  ChildSetup setup_;
#if defined(_WIN32)
  void (*adopt_)(int) = nullptr;  // ClusapiAdoptChildren of clusapi_preload.dll
#else
  std::string link_folder_;
#endif
};

}  // namespace clus::launch
