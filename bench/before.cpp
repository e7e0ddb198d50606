// The library against that of an earlier commit, both in one process and by turns.
//   bench_before LIBRARY EARLIER_LIBRARY [BENCHMARK OPTION...]
#include <dlfcn.h>

#include <array>
#include <cstdio>
#include <fstream>

#include "clusapi/testing.h"
#include "cluster.hpp"
#include "figure.hpp"

using namespace clus::bench;

namespace {

constexpr int kManyNodes = 64;
constexpr PCWSTR kPlainType = u"Plain";  // unlike a standard type, it starts without private properties

#define FUNCTION(name) reinterpret_cast<decltype(&::name)>(dlsym(library_, #name))

template <class T>
T needed(T result) {
  if (!result) throw std::runtime_error("a call has failed");
  return result;
}

void* load(const std::filesystem::path& file) {
  void* const library = dlopen(file.c_str(), RTLD_NOW | RTLD_LOCAL);
  if (!library) throw std::runtime_error(dlerror());
  return library;
}

// One build with a state folder of its own, and a cluster of a hundred groups. It stays loaded.
class Build {
 public:
  explicit Build(const std::filesystem::path& file) : library_(prepare_and_load(file)) {
    needed(FUNCTION(CreateClusterResourceType)(cluster_, kPlainType, kPlainType, u"plain.dll", 5'000, 60'000) ==
           ERROR_SUCCESS);
    for (int i = 0; i < 100; ++i) groups_.push_back(add_group("Group " + std::to_string(i)));
    open_session();
  }

  void node_state(benchmark::State& state) {
    const auto function = FUNCTION(GetClusterNodeState);
    while (state.KeepRunning()) needed(function(nodes_[0]) == ClusterNodeUp);
  }

  void information(benchmark::State& state) {
    const auto function = FUNCTION(GetClusterInformation);
    WCHAR name[64];
    while (state.KeepRunning()) {
      DWORD cch = 64;
      needed(function(cluster_, name, &cch, nullptr) == ERROR_SUCCESS);
    }
  }

  void value(benchmark::State& state) {
    const auto function = FUNCTION(ClusterRegQueryValue);
    BYTE data[128];
    while (state.KeepRunning()) {
      DWORD cb = sizeof data;
      needed(function(root_, u"ClusterName", nullptr, data, &cb) == ERROR_SUCCESS);
    }
  }

  void load_a_copy(benchmark::State& state) {
    while (state.KeepRunning()) dlclose(load(copies_.path() / "libclusapi.so"));
  }

  void move(benchmark::State& state) {
    const auto function = FUNCTION(MoveClusterGroup);
    for (; state.KeepRunning(); ++moves_)
      needed(function(groups_[moves_ % groups_.size()], nodes_[(moves_ / groups_.size() + 1) % 2]) == ERROR_SUCCESS);
  }

  void create_and_destroy(benchmark::State& state) {
    shift_rows();
    while (state.KeepRunning()) {
      HCLUSTER made = create("Other");
      needed(FUNCTION(DestroyCluster)(made, nullptr, nullptr, FALSE) == ERROR_SUCCESS);
      FUNCTION(CloseCluster)(made);
    }
  }

  template <int kNodes>
  void create_only(benchmark::State& state) {
    shift_rows();
    while (state.KeepRunning()) {
      HCLUSTER made = create("Other", kNodes);
      state.PauseTiming();
      needed(FUNCTION(DestroyCluster)(made, nullptr, nullptr, FALSE) == ERROR_SUCCESS);
      FUNCTION(CloseCluster)(made);
      state.ResumeTiming();
    }
  }

  bool can_lose_nodes() const { return session_ != nullptr; }

  // The node has no groups, whose failover would hide the cost of membership.
  void lose_node(benchmark::State& state) {
    const auto request = FUNCTION(ClusapiTestRequest);
    while (state.KeepRunning()) {
      needed(request(session_, "Large", "node down", R"({"node": "LargeN32"})", nullptr) == ERROR_SUCCESS);
      state.PauseTiming();
      needed(request(session_, "Large", "node up", R"({"node": "LargeN32", "clearQuarantine": true})", nullptr) ==
             ERROR_SUCCESS);
      state.ResumeTiming();
    }
  }

 private:
  // Replaces a cluster with one of another size. A creation writes 14 to 20 pages, depending on where its rows fall in
  // the file, so one fixed layout would favor either build by chance.
  void shift_rows() {
    if (neighbor_ != nullptr) {
      needed(FUNCTION(DestroyCluster)(neighbor_, nullptr, nullptr, FALSE) == ERROR_SUCCESS);
      FUNCTION(CloseCluster)(neighbor_);
    }
    neighbor_ = create("Neighbor", 1 + shifts_++ % 32);
  }

  void open_session() {
    create("Large", kManyNodes);
    if (const auto open = FUNCTION(ClusapiTestOpen)) needed(open(1, nullptr, nullptr, &session_) == ERROR_SUCCESS);
  }

  void* prepare_and_load(const std::filesystem::path& file) const {
    std::filesystem::create_directory(copies_.path());
    std::filesystem::copy_file(file, copies_.path() / "libclusapi.so");
    const auto configuration = copies_.path() / "clusapi.json";
    std::ofstream(configuration) << R"({"timeouts": {"online_ms": 0, "offline_ms": 0}})";
    setenv("CLUSAPI_CONFIG", configuration.c_str(), 1);
    return load(file);
  }

  HCLUSTER create(const std::string& name, int count = 3) {
    std::vector<Text> texts{wide(name)};
    for (int i = 1; i <= count; ++i) texts.push_back(wide(name + "N" + std::to_string(i)));
    std::vector<PCWSTR> nodes;
    for (std::size_t i = 1; i < texts.size(); ++i) nodes.push_back(texts[i].c_str());
    CREATE_CLUSTER_CONFIG config{};
    config.dwVersion = CLUSAPI_VERSION;
    config.lpszClusterName = texts[0].c_str();
    config.cNodes = static_cast<DWORD>(count);
    config.ppszNodeNames = nodes.data();
    config.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
    return needed(FUNCTION(CreateCluster)(&config, nullptr, nullptr));
  }

  HGROUP add_group(const std::string& name) {
    HGROUP group = needed(FUNCTION(CreateClusterGroup)(cluster_, wide(name).c_str()));
    for (int i = 0; i < 10; ++i) {
      const Text resource = wide(name + " resource " + std::to_string(i));
      needed(FUNCTION(CreateClusterResource)(group, resource.c_str(), kPlainType, 0));
    }
    needed(FUNCTION(OnlineClusterGroup)(group, nodes_[0]) == ERROR_SUCCESS);
    return group;
  }

  const Folder copies_;
  const StateFolder state_;
  void* const library_;
  HCLUSTER cluster_ = create("C");
  HKEY root_ = needed(FUNCTION(GetClusterKey)(cluster_, KEY_READ));
  const std::array<HNODE, 2> nodes_{needed(FUNCTION(OpenClusterNode)(cluster_, u"CN1")),
                                    needed(FUNCTION(OpenClusterNode)(cluster_, u"CN2"))};
  std::vector<HGROUP> groups_;
  std::size_t moves_ = 0;
  HCLUSTER neighbor_ = nullptr;
  int shifts_ = 0;
  HCLUSTEST session_ = nullptr;  // null: the library has no test interface
};

int compare(int argc, char** argv) {
  Build now(argv[1]), before(argv[2]);
  std::vector<Figure> figures;
  // Both get as many calls in a turn. The first ones find cold caches, so a shorter turn would seem slower.
  const auto both = [&](const std::string& name, void (Build::*body)(benchmark::State&), int calls) {
    for (Build* build : {&now, &before}) {
      const auto turn = [build, body](benchmark::State& state) { (build->*body)(state); };
      add_benchmark((build == &now ? name : name + " before").c_str(), turn)->UseRealTime()->Iterations(calls);
    }
    figures.push_back({.text = name + " / before", .measured = {name}, .peer = {name + " before"}});
  };
  both("GetClusterNodeState", &Build::node_state, 100'000);
  both("GetClusterInformation", &Build::information, 100'000);
  both("ClusterRegQueryValue", &Build::value, 30'000);
  both("load and unload", &Build::load_a_copy, 30);
  both("MoveClusterGroup", &Build::move, 10);
  both("create and destroy", &Build::create_and_destroy, 5);
  both("creation of 3 nodes", &Build::create_only<3>, 5);
  both("creation of 64 nodes", &Build::create_only<kManyNodes>, 2);
  if (before.can_lose_nodes()) both("loss of one of 64 nodes", &Build::lose_node, 5);
  // The two differ by less than the machine does from one second to the next, so they take many short turns.
  std::string repetitions = "--benchmark_repetitions=301";
  argv[1] = argv[0];
  argv[2] = repetitions.data();
  return run_figures(argc - 1, argv + 1, figures);
}

}  // namespace

int main(int argc, char** argv) {
  try {
    if (argc >= 3) return compare(argc, argv);
    std::fputs("usage: bench_before LIBRARY EARLIER_LIBRARY [BENCHMARK OPTION...]\n", stderr);
  } catch (const std::exception& failure) {
    std::fprintf(stderr, "bench_before: %s\n", failure.what());
  }
  return 1;
}
