#include "wmi/com/unknown.hpp"

namespace clus::wmi {

HRESULT current_hresult() noexcept try {
  const cim::Failure failure = current_failure();
  if (ComPtr<ICreateErrorInfo> error; SUCCEEDED(CreateErrorInfo(error.GetAddressOf()))) {
    error->SetDescription(wide(failure.what()).data());
    SetErrorInfo(0, query<IErrorInfo>(error.Get()).Get());
  }
  return static_cast<HRESULT>(failure.hresult());
} catch (const ComError& error) {
  return error.code;
} catch (...) {
  return WBEM_E_OUT_OF_MEMORY;
}

HRESULT unsupported(const char* call) noexcept {
  return guard([call] { throw cim::not_supported(call); });
}

HRESULT system_class_object(REFCLSID clsid, REFIID iid, void** object) {
  HRESULT code = CLASS_E_CLASSNOTAVAILABLE;
  for (const wchar_t* file : {L"wbem\\wbemprox.dll", L"wbem\\wbemdisp.dll"})
    if (void* const get = FAILED(code) ? system_export(file, "DllGetClassObject") : nullptr)
      code = reinterpret_cast<LPFNGETCLASSOBJECT>(get)(clsid, iid, object);
  return code;
}

}  // namespace clus::wmi
