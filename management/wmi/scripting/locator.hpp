#pragma once
// The entry points for scripts: SWbemLocator and the winmgmts: moniker. For namespaces that are not simulated, both
// return the system's own scripting objects.
#include "wmi/scripting/dispatch.hpp"

namespace clus::wmi {

inline constexpr CLSID kMonikerParser{0x172BDDF8, 0xCEEA, 0x11D1, {0x8B, 0x05, 0, 0x60, 0x08, 0x06, 0xD9, 0xB6}};

ComPtr<IUnknown> make_script_locator();
ComPtr<IUnknown> make_moniker_parser();

}  // namespace clus::wmi
