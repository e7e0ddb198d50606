// The replacement for mi.dll. Programs import that DLL statically, so it is preloaded into each process of a
// test. It loads the implementation, clusapi-cim.dll, only at the first call.
#include <windows.h>

#include <cwchar>

#include "abi.hpp"

extern "C" IMAGE_DOS_HEADER __ImageBase;

namespace {

using namespace clus::wmi::mi;

Number __stdcall map_error(Text type, Number code);
Number __stdcall make_error(Number code, Text type, Text message, Instance** error);

// The initial MI utility functions: stubs that load clusapi-cim.dll and forward the call. No other table needs stubs,
// because only these functions can be called before MI_Application_Initialize.
constexpr UtilitiesFT kLoadingUtilities{map_error, make_error};
ClientFT_V1 tables{{}, {}, {}, {}, {}, {}, {}, {}, {}, &kLoadingUtilities};

Initialize load_engine() {
  static wchar_t path[32'768 + 32];
  if (GetModuleFileNameW(reinterpret_cast<HMODULE>(&__ImageBase), path, 32'768) == 0) return nullptr;
  std::wcscpy(std::wcsrchr(path, L'\\'), L"\\clusapi-cim.dll");
  const bool is_on_share = std::wcsncmp(path, L"UNC\\", 4) == 0;  // Wine 8 reports \\server\share as UNC\server\share
  if (is_on_share) path[2] = L'\\';
  const HMODULE module = LoadLibraryW(is_on_share ? path + 2 : path);
  const auto load =
      reinterpret_cast<Load>(module ? reinterpret_cast<void*>(GetProcAddress(module, "ClusapiLoadMi")) : nullptr);
  return load ? load(&tables) : nullptr;
}

Initialize engine() {
  static SRWLOCK lock = SRWLOCK_INIT;
  static Initialize loaded = nullptr;
  const DWORD last_error = GetLastError();
  AcquireSRWLockExclusive(&lock);
  const Initialize initialize = loaded ? loaded : loaded = load_engine();
  ReleaseSRWLockExclusive(&lock);
  SetLastError(last_error);
  return initialize;
}

Number __stdcall map_error(Text type, Number code) {
  return engine() ? tables.utilities_ft->map_error_to_mi_error_category(type, code) : 0;
}

Number __stdcall make_error(Number code, Text type, Text message, Instance** error) {
  return engine() ? tables.utilities_ft->cim_error_from_error_code(code, type, message, error) : kFailed;
}

}  // namespace

extern "C" {

__declspec(dllexport) const ClientFT_V1* mi_clientFT_V1 = &tables;

__declspec(dllexport) Number
    __cdecl MI_Application_InitializeV1(Number flags, Text id, Instance** error, Application* application) {
  if (error) *error = nullptr;
  const DWORD last_error = GetLastError();
  const Number result = engine() ? engine()(flags, id, error, application) : kFailed;
  SetLastError(last_error);
  return result;
}
}
