#include "wmi/com/apartment.hpp"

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
  if (marshaled_) CoGetInterfaceAndReleaseStream(marshaled_.Detach(), IID_PPV_ARGS(proxy_.GetAddressOf()));
  if (!proxy_) return RPC_E_DISCONNECTED;
  *work_ = std::move(work);
  ComPtr<IClassFactory> same;
  return proxy_->CreateInstance(nullptr, IID_PPV_ARGS(same.GetAddressOf()));
}

}  // namespace clus::wmi
