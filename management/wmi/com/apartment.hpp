#pragma once
// Runs functions in the apartment of another thread, as COM runs the calls of a sink that it has marshaled.
//
// Wine has no proxy for IWbemObjectSink. So the sink itself is not marshaled, but a small object beside it.
// Create an Apartment on the client's thread. Then one thread of the multithreaded apartment calls and destroys it.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

class Apartment {
 public:
  // Returns whether COM would call the object only on this thread, and only while that dispatches messages.
  static bool confines(IUnknown* object);

  Apartment();

  // Waits until the apartment has run `work`, and returns its result. An error of RPC: the apartment has ended.
  HRESULT call(std::function<HRESULT()> work);

 private:
  const std::shared_ptr<std::function<HRESULT()>> work_ = std::make_shared<std::function<HRESULT()>>();
  ComPtr<IStream> marshaled_;  // until the first call
  ComPtr<IClassFactory> proxy_;
};

}  // namespace clus::wmi
