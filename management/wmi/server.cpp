// The in-process COM server that replaces wbemprox.dll and wbemdisp.dll. It implements the WMI locators and the
// winmgmts: moniker parser, and forwards all other classes to the system's DLLs.
#include "wmi/com/locator.hpp"
#include "wmi/scripting/locator.hpp"

namespace clus::wmi {
namespace {

class Factory final : public Unknown<IClassFactory> {
 public:
  explicit Factory(std::function<ComPtr<IUnknown>()> create) : create_(std::move(create)) {}

  STDMETHODIMP CreateInstance(IUnknown* outer, REFIID iid, void** object) override {
    if (outer != nullptr) return CLASS_E_NOAGGREGATION;
    return guard([&] { return create_()->QueryInterface(iid, object); });
  }

  STDMETHODIMP LockServer(BOOL) override { return S_OK; }

 private:
  const std::function<ComPtr<IUnknown>()> create_;
};

std::function<ComPtr<IUnknown>()> creator_of(const CLSID& clsid) {
  constexpr CLSID kAdministrativeLocator{0xCB8555CC, 0x9128, 0x11D1, {0xAD, 0x9B, 0, 0xC0, 0x4F, 0xD8, 0xFD, 0xFF}};
  if (clsid == __uuidof(WbemLocator) || clsid == kAdministrativeLocator) return [clsid] { return make_locator(clsid); };
  if (clsid == __uuidof(SWbemLocator)) return make_script_locator;
  if (clsid == kMonikerParser) return make_moniker_parser;
  return nullptr;
}

}  // namespace
}  // namespace clus::wmi

STDAPI DllGetClassObject(REFCLSID clsid, REFIID iid, void** object) {
  using namespace clus::wmi;
  return guard([&] {
    const auto create = creator_of(clsid);
    return create ? make<Factory>(create)->QueryInterface(iid, object) : system_class_object(clsid, iid, object);
  });
}

// Pins this DLL. Otherwise CoUninitialize would unload it while other apartments still hold its objects.
extern "C" BOOL WINAPI DllMain(HINSTANCE module, DWORD reason, LPVOID) {
  return reason != DLL_PROCESS_ATTACH ||
         GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_PIN | GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS,
                            reinterpret_cast<LPCWSTR>(module), &module);
}
