#pragma once
// Runs functions in the COM apartment of another thread, just as COM delivers the calls to a marshaled event sink.
//
// Wine has no proxy for IWbemObjectSink, so a small helper object is marshaled instead of the sink. Create an Apartment
// on the client's thread. After that, one thread of the multithreaded apartment calls and destroys it.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

class Apartment {
 public:
  // Returns whether COM confines `object` to the calling thread: the thread is a single-threaded apartment, and the
  // object has no custom marshaler.
  static bool confines(IUnknown* object);

  Apartment();

  // Runs `work` in the client's apartment, waits, and returns its result. Returns an RPC error if the apartment has
  // ended.
  HRESULT call(std::function<HRESULT()> work);

 private:
  const std::shared_ptr<std::function<HRESULT()>> work_ = std::make_shared<std::function<HRESULT()>>();
  ComPtr<IStream> marshaled_;  // the marshaled helper object, until the first call() unmarshals it
  ComPtr<IClassFactory> proxy_;
};

}  // namespace clus::wmi
