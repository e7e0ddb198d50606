#pragma once
// What a figure stands on: a state folder of its own, and clusters that are made through the shared library.
#include <benchmark/benchmark.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <random>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "clusapi.h"
#include "clusapi/remove_tree.hpp"
#include "clusapi/testing.h"

namespace clus::bench {

using Text = std::basic_string<WCHAR>;
inline Text wide(std::string_view ascii) { return Text(ascii.begin(), ascii.end()); }

// Below the current folder, which scripts/bench lets be on a disk: the one for temporary files may be in memory. It is
// not there yet; whoever uses it makes it.
class Folder {
 public:
  Folder()
      : path_(std::filesystem::current_path() / (std::string("bench-").append(std::to_string(std::random_device()())))) {}
  ~Folder() { clusapi::detail::RemoveTree(path_); }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;

  const std::filesystem::path& path() const { return path_; }

 private:
  const std::filesystem::path path_;
};

// The state folder of this process from now on.
inline void use_state(const std::filesystem::path& folder) {
#if defined(_WIN32)
  SetEnvironmentVariableW(L"CLUSAPI_CONFIG", nullptr);
  SetEnvironmentVariableW(L"CLUSAPI_STATE_DIR", folder.c_str());
#else
  unsetenv("CLUSAPI_CONFIG");
  setenv("CLUSAPI_STATE_DIR", folder.c_str(), 1);
#endif
}

class StateFolder : public Folder {
 public:
  StateFolder() { use_state(path()); }
};

// Gives a new Generic Application the properties without which it does not start. Returns its handle.
inline HRESOURCE startable(HRESOURCE application) {
  const HKEY key = GetClusterResourceKey(application, KEY_READ);
  HKEY parameters = nullptr;
  ClusterRegOpenKey(key, CLUSAPI_TEXT("Parameters"), KEY_ALL_ACCESS, &parameters);
  for (const PCWSTR name : {CLUSAPI_TEXT("CommandLine"), CLUSAPI_TEXT("CurrentDirectory")})
    ClusterRegSetValue(parameters, name, REG_SZ, reinterpret_cast<const BYTE*>(CLUSAPI_TEXT(".")), 2 * sizeof(WCHAR));
  ClusterRegCloseKey(parameters);
  ClusterRegCloseKey(key);
  return application;
}

// Makes a call as the test kit, which may create over 64 nodes and destroy roles.
auto as_test_kit(const auto& call) {
  HCLUSTEST session = nullptr;
  ClusapiTestOpen(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session);
  ClusapiTestRequest(session, nullptr, "connect as", nullptr, nullptr);
  const auto result = call();
  ClusapiTestClose(session);
  return result;
}

// Destroys a cluster, also one with roles.
inline DWORD destroy_with_roles(HCLUSTER cluster) {
  const auto call = [&] { return DestroyCluster(cluster, nullptr, nullptr, FALSE); };
  const DWORD error = call();
  return error == ERROR_NONCORE_GROUPS_FOUND ? as_test_kit(call) : error;
}

// A CREATE_CLUSTER_CONFIG with its texts; every one has names of its own.
class Request {
 public:
  // The nodes are called `stem` with a number, where that is given.
  explicit Request(std::size_t nodes, const char* stem = nullptr) {
    static int number = 0;
    const std::string prefix = std::string("B").append(std::to_string(++number));
    name_ = wide(prefix + "C");
    for (std::size_t i = 1; i <= nodes; ++i) nodes_.push_back(wide((stem ? stem : prefix + "N") + std::to_string(i)));
    for (const Text& node : nodes_) pointers_.push_back(node.c_str());
    config_.dwVersion = CLUSAPI_VERSION;
    config_.lpszClusterName = name_.c_str();
    config_.cNodes = static_cast<DWORD>(pointers_.size());
    config_.ppszNodeNames = pointers_.data();
    config_.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
  }
  Request(const Request&) = delete;
  Request& operator=(const Request&) = delete;

  const Text& first_node() const { return nodes_.front(); }
  HCLUSTER create(PCLUSTER_SETUP_PROGRESS_CALLBACK callback = nullptr) {
    const auto call = [&] { return CreateCluster(&config_, callback, nullptr); };
    return config_.cNodes <= 64 ? call() : as_test_kit(call);
  }

 private:
  Text name_;
  std::vector<Text> nodes_;
  std::vector<PCWSTR> pointers_;
  CREATE_CLUSTER_CONFIG config_ = {};
};

inline void destroy(HCLUSTER cluster) {
  const DWORD error = destroy_with_roles(cluster);
  CloseCluster(cluster);
  if (error != ERROR_SUCCESS) throw std::runtime_error("DestroyCluster: " + std::to_string(error));
}

// While it lives the state stays open, as it does in a program that has a handle.
class Cluster {
 public:
  explicit Cluster(std::size_t nodes) : request_(nodes), handle_(request_.create()) {
    if (!handle_) throw std::runtime_error("CreateCluster: " + std::to_string(GetLastError()));
  }
  ~Cluster() { CloseCluster(handle_); }
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;

  HCLUSTER get() const { return handle_; }
  const Text& first_node() const { return request_.first_node(); }

 private:
  Request request_;
  HCLUSTER handle_;
};

template <class Body>
double seconds_of(Body&& body) {
  using Clock = std::chrono::steady_clock;
  const auto begin = Clock::now();
  body();
  return std::chrono::duration<double>(Clock::now() - begin).count();
}

// One iteration of a benchmark with UseManualTime(): that the cluster is destroyed again is not in the time.
inline bool create_and_destroy(benchmark::State& state, std::size_t nodes, PCLUSTER_SETUP_PROGRESS_CALLBACK callback = nullptr) {
  Request request(nodes);
  HCLUSTER cluster = nullptr;
  state.SetIterationTime(seconds_of([&] { cluster = request.create(callback); }));
  if (cluster) destroy(cluster);
  else state.SkipWithError(("CreateCluster: " + std::to_string(GetLastError())).c_str());
  return cluster != nullptr;
}

}  // namespace clus::bench
