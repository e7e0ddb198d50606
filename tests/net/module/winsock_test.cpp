// The network module starts Winsock when a channel is opened, and not while it is loaded. A program of its own, in which
// nothing else starts Winsock. clusapi-net.dll lies beside it.
#if defined(_WIN32)

#include <winsock2.h>

#include <cstdio>

#include "net/module/channel.hpp"

namespace {

bool has_winsock() {
  const SOCKET made = ::socket(AF_INET, SOCK_STREAM, 0);
  if (made == INVALID_SOCKET) return false;
  ::closesocket(made);
  return true;
}

int fail(const char* what) {
  std::puts(what);
  return 1;
}

}  // namespace

int main() {
  const HMODULE loaded = LoadLibraryW(L"clusapi-net.dll");
  const FARPROC entry = loaded != nullptr ? GetProcAddress(loaded, clus::net::kOpenChannel) : nullptr;
  if (entry == nullptr) return fail("The module cannot be loaded.");
  if (has_winsock()) return fail("Loading the module has started Winsock.");
  const auto open = reinterpret_cast<clus::net::OpenChannel*>(reinterpret_cast<void*>(entry));
  open("127.0.0.1", 1, "", "")->destroy();  // connects to nothing
  return has_winsock() ? 0 : fail("Opening a channel has not started Winsock.");
}

#endif
