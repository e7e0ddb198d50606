#include "net/module/loader.hpp"

#include <atomic>

#include "base/cause.hpp"
#include "base/own_folders.hpp"
#include "base/process_identity.hpp"

#if defined(_WIN32)
#include <windows.h>

#include "base/file_retry_windows.hpp"
#include "base/windows_path.hpp"
#else
#include <dlfcn.h>
#endif

namespace clus::net {
namespace {

constinit std::atomic<OpenChannel*> g_entry{nullptr};

#if defined(_WIN32)

constexpr char kModule[] = "clusapi-net.dll";

OpenChannel* load_module(std::string& why_not) {
  const std::wstring path = to_wide(library_folder() + kModule);
  HMODULE loaded = nullptr;
  access_file(path, [&] {
    loaded = LoadLibraryExW(path.c_str(), nullptr, LOAD_WITH_ALTERED_SEARCH_PATH);
    return loaded != nullptr;
  });
  const FARPROC entry = loaded != nullptr ? GetProcAddress(loaded, kOpenChannel) : nullptr;
  if (entry == nullptr) why_not = "error " + std::to_string(GetLastError());
  return reinterpret_cast<OpenChannel*>(reinterpret_cast<void*>(entry));
}

#else

constexpr char kModule[] = "libclusapi-net.so";

OpenChannel* load_module(std::string& why_not) {
  const std::string path = library_folder() + kModule;
  void* loaded = ::dlopen(path.c_str(), RTLD_NOW | RTLD_LOCAL);
  if (loaded == nullptr) {
    why_not = ::dlerror();
    loaded = ::dlopen(kModule, RTLD_NOW | RTLD_LOCAL);
  }
  if (loaded == nullptr) return nullptr;
  why_not = "it has a different version";
  return reinterpret_cast<OpenChannel*>(::dlsym(loaded, kOpenChannel));
}

#endif

}  // namespace

Result<OwnedChannel> open_channel(const Address& address, const std::string& certificate_file) {
  const ProcessIdentity identity;
  OpenChannel* entry = g_entry.load();
  if (entry == nullptr) {
    std::string why_not;
    entry = load_module(why_not);
    if (entry == nullptr)
      return cause::keep(Error::BadConfiguration, std::string("The engine clusnode needs ") + kModule +
                                                      ", which cannot be loaded (" + why_not +
                                                      "). Copy it to the library's folder.");
    g_entry.store(entry);
  }
  OwnedChannel channel(entry(address.host.c_str(), address.port, certificate_file.c_str(), address.socket.c_str()));
  if (!channel) return Error::NotEnoughMemory;
  return channel;
}

}  // namespace clus::net
