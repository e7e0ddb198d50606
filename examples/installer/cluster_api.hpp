#pragma once
// Loads the cluster API at run time, so that the program also starts on a server without the clustering feature. Turns
// handles into smart pointers, and errors into exceptions.
#ifdef _WIN32
#include <objbase.h>
#else
#include <dlfcn.h>
#endif
#include <clusapi.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <thread>

#ifndef CLUSAPI_TEXT  // The header of the Windows SDK works, too.
#define CLUSAPI_TEXT(text) L##text
#endif

using Text = std::basic_string<WCHAR>;  // UTF-16, also on Linux

inline std::string ascii(const Text& text) { return {text.begin(), text.end()}; }

inline void* find_function(const char* name) {
#ifdef _WIN32
  static const HMODULE library = LoadLibraryW(L"clusapi.dll");
  void* const function = library ? reinterpret_cast<void*>(GetProcAddress(library, name)) : nullptr;
#else
  static void* const library = dlopen("libclusapi.so", RTLD_NOW);
  void* const function = library ? dlsym(library, name) : nullptr;
#endif
  if (function) return function;
  std::fprintf(stderr, "Cannot load %s from the cluster library.\n", name);
  std::exit(1);
}

namespace api {
#define IMPORT(name) inline const auto name = reinterpret_cast<decltype(&::name)>(find_function(#name))
IMPORT(AddClusterResourceDependency);
IMPORT(ChangeClusterResourceGroup);
IMPORT(CloseCluster);
IMPORT(CloseClusterGroup);
IMPORT(CloseClusterNode);
IMPORT(CloseClusterResource);
IMPORT(ClusterGroupCloseEnum);
IMPORT(ClusterGroupEnum);
IMPORT(ClusterGroupOpenEnum);
IMPORT(ClusterResourceControl);
IMPORT(CreateCluster);
IMPORT(CreateClusterGroup);
IMPORT(CreateClusterNameAccount);
IMPORT(CreateClusterResource);
IMPORT(CreateClusterResourceType);
IMPORT(DestroyCluster);
IMPORT(DestroyClusterGroup);
IMPORT(GetClusterGroupState);
IMPORT(GetClusterInformation);
IMPORT(GetClusterNodeState);
IMPORT(GetNodeClusterState);
IMPORT(MoveClusterGroup);
IMPORT(OfflineClusterGroup);
IMPORT(OnlineClusterGroup);
IMPORT(OpenCluster);
IMPORT(OpenClusterGroup);
IMPORT(OpenClusterNode);
IMPORT(OpenClusterResource);
IMPORT(SetClusterQuorumResource);
#ifdef _WIN32
using ::GetLastError;
#else
IMPORT(GetLastError);
#endif
#undef IMPORT
}  // namespace api

// Throws unless `error` is ERROR_SUCCESS or `harmless`. `action` completes the sentence "Cannot ...".
inline void check(DWORD error, const char* action, DWORD harmless = ERROR_SUCCESS) {
  if (error != ERROR_SUCCESS && error != harmless)
    throw std::runtime_error(std::string("Cannot ") + action + ": error " + std::to_string(error) + ".");
}

template <class Raw>
using Handle = std::shared_ptr<std::remove_pointer_t<Raw>>;

// Takes ownership of the handle that a call has just returned. Returns null if the call failed with `harmless`.
template <class Raw, class Close>
Handle<Raw> own(Raw handle, Close close, const char* action, DWORD harmless = ERROR_SUCCESS) {
  if (handle) return {handle, close};
  check(api::GetLastError(), action, harmless);
  return nullptr;
}

template <class Condition>
void wait_for(const std::string& event, Condition has_happened) {
  // This limit suits simulated clusters, and is below the timeout of clusctl explore. Allow minutes on real servers.
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(8);
  while (!has_happened()) {
    if (std::chrono::steady_clock::now() > deadline) throw std::runtime_error("Timed out waiting for " + event + ".");
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}

// Waits until the group is no longer pending, and returns its state.
inline CLUSTER_GROUP_STATE wait_until_settled(HGROUP group) {
  CLUSTER_GROUP_STATE state{};
  wait_for("a group", [&] {
    state = api::GetClusterGroupState(group, nullptr, nullptr);
    if (state == ClusterGroupStateUnknown) check(api::GetLastError(), "read the state of a group");
    return state != ClusterGroupPending;
  });
  return state;
}

inline Text owner_of(HGROUP group) {
  WCHAR name[256];
  DWORD length = 256;
  if (api::GetClusterGroupState(group, name, &length) == ClusterGroupStateUnknown)
    check(api::GetLastError(), "read the owner of a group");
  return name;
}

// Sets private string properties, all in one call.
inline void set_properties(HRESOURCE resource, const std::map<Text, Text>& properties) {
  std::string list;
  const auto add_number = [&](DWORD number) { list.append(reinterpret_cast<const char*>(&number), sizeof number); };
  const auto add_text = [&](DWORD syntax, const Text& text) {
    const auto bytes = static_cast<DWORD>((text.size() + 1) * sizeof(WCHAR));
    add_number(syntax);
    add_number(bytes);
    list.append(reinterpret_cast<const char*>(text.c_str()), bytes).append(bytes % sizeof(DWORD), '\0');
  };
  add_number(static_cast<DWORD>(properties.size()));
  for (const auto& [name, value] : properties) {
    add_text(CLUSPROP_SYNTAX_NAME, name);
    add_text(CLUSPROP_SYNTAX_LIST_VALUE_SZ, value);
    add_number(CLUSPROP_SYNTAX_ENDMARK);
  }
  check(api::ClusterResourceControl(resource, nullptr, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, list.data(),
                                    static_cast<DWORD>(list.size()), nullptr, 0, nullptr),
        "set properties", ERROR_RESOURCE_PROPERTIES_STORED);  // the resource is already online
}
