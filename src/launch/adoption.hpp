#pragma once
// Gives the children of a fixture's own process what `clusctl run` gives its command. The fixture owns the object for
// the time of one test. Threads: one at a time.
#include "launch/children.hpp"

namespace clus::launch {

// While it lives, the programs that this process starts by its own means get our libraries, provided that the caller
// sets the variables of setup(). The process itself keeps its name and its libraries. A program that outlives this
// object keeps running, with those libraries. A process has one at a time.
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
  void (*adopt_)(int) = nullptr;  // in clusapi_preload.dll
#else
  std::string link_folder_;
#endif
};

}  // namespace clus::launch
