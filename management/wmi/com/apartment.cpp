#include "wmi/com/apartment.hpp"

#include <future>

#include "tasks/task.hpp"

namespace clus::wmi {
namespace {

// An object in the client's COM apartment through which other threads run a function there. It poses as a class
// factory, whose CreateInstance runs the function, because both Windows and Wine can marshal that interface.
class ApartmentEntry final : public Unknown<IClassFactory> {
 public:
  explicit ApartmentEntry(std::shared_ptr<std::function<HRESULT()>> work) : work_(std::move(work)) {}

  STDMETHODIMP CreateInstance(IUnknown*, REFIID iid, void** object) override {
    *object = nullptr;
    const HRESULT code = guard(*work_);
    return FAILED(code) ? code : QueryInterface(iid, object);
  }
  STDMETHODIMP LockServer(BOOL) override { return S_OK; }

 private:
  bool is_free_threaded() const override { return false; }

  const std::shared_ptr<std::function<HRESULT()>> work_;
};

// Records an advisory unless the client's thread picks up a call within two seconds. Without a message loop, the client
// waits for its events forever, as on Windows.
void advise_unless_dispatched(std::future<void> dispatched) {
  if (dispatched.wait_for(std::chrono::seconds(2)) != std::future_status::timeout) return;
  guard([] {
    tasks::advise("to deliver a WMI event",
                  "The sink is in a single-threaded apartment, whose thread does not dispatch messages.",
                  "Run a message loop on that thread, or use the multithreaded apartment.");
  });
}

}  // namespace

bool Apartment::confines(IUnknown* object) {
  APTTYPE type = APTTYPE_MTA;
  APTTYPEQUALIFIER qualifier = APTTYPEQUALIFIER_NONE;
  CoGetApartmentType(&type, &qualifier);
  return (type == APTTYPE_STA || type == APTTYPE_MAINSTA) && !query<IMarshal>(object);
}

Apartment::Apartment() {
  check(CoMarshalInterThreadInterfaceInStream(__uuidof(IClassFactory), make<ApartmentEntry>(work_).Get(),
                                              marshaled_.GetAddressOf()));
}

HRESULT Apartment::call(std::function<HRESULT()> work) {
  if (marshaled_) {
    // Watch the first round trip to the client's thread. `dispatched` is destroyed first, which ends the watch.
    std::future<void> watch;
    std::promise<void> dispatched;
    watch = std::async(std::launch::async, advise_unless_dispatched, dispatched.get_future());
    CoGetInterfaceAndReleaseStream(marshaled_.Detach(), IID_PPV_ARGS(proxy_.GetAddressOf()));
    call([] { return S_OK; });
  }
  if (!proxy_) return RPC_E_DISCONNECTED;
  *work_ = std::move(work);
  ComPtr<IClassFactory> same;
  return proxy_->CreateInstance(nullptr, IID_PPV_ARGS(same.GetAddressOf()));
}

}  // namespace clus::wmi
