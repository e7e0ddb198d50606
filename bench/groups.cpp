// How groups scale: ten resources each, the second half of which need the first.
#include <fstream>
#include <map>
#include <memory>

#include "cluster.hpp"
#include "figure.hpp"

using namespace clus::bench;

namespace {

constexpr int kSizes[] = {100, 300, 1'000};   // groups
constexpr int kResources = 10;                // of a group

void check(DWORD error, const char* function) {
  if (error != ERROR_SUCCESS) throw std::runtime_error(std::string(function) + ": " + std::to_string(error));
}
template <class Handle>
Handle made(Handle handle, const char* function) {
  if (!handle) throw std::runtime_error(std::string(function) + ": " + std::to_string(GetLastError()));
  return handle;
}

// A state folder in which resources need no time, and a cluster of three nodes in it whose groups are online on the first.
class Busy {
 public:
  explicit Busy(int groups) : cluster_((configure(), 3)) {
    for (int i = 0; i < groups; ++i) add_group(i);
    for (HGROUP group : groups_) check(OnlineClusterGroup(group, nullptr), "OnlineClusterGroup");
    for (const char* name : {"N1", "N2"}) nodes_.push_back(open_node(name));
  }
  ~Busy() {
    for (HNODE node : nodes_) CloseClusterNode(node);
    for (HGROUP group : groups_) CloseClusterGroup(group);
  }
  Busy(const Busy&) = delete;
  Busy& operator=(const Busy&) = delete;

  // As a program does that shows a cluster: every resource by its name, with its state.
  void enumerate() {
    HCLUSENUM list = made(ClusterOpenEnum(cluster_.get(), CLUSTER_ENUM_RESOURCE), "ClusterOpenEnum");
    for (DWORD index = 0;; ++index) {
      WCHAR name[128];
      DWORD type = 0, size = 128;
      if (ClusterEnum(list, index, &type, name, &size) != ERROR_SUCCESS) break;
      HRESOURCE resource = made(OpenClusterResource(cluster_.get(), name), "OpenClusterResource");
      benchmark::DoNotOptimize(GetClusterResourceState(resource, nullptr, nullptr, nullptr, nullptr));
      CloseClusterResource(resource);
    }
    ClusterCloseEnum(list);
  }

  // Some groups to the other node, one after the other: as many whatever there are.
  void move(int count) {
    on_first_ = !on_first_;
    for (int i = 0; i < count; ++i)
      check(MoveClusterGroup(groups_[static_cast<std::size_t>(i)], nodes_[on_first_ ? 0 : 1]), "MoveClusterGroup");
  }

  // All groups of the first node go elsewhere in one call, and come back in another that is not measured.
  double fail_over() {
    const double seconds = seconds_of([&] { check(PauseClusterNodeEx(nodes_[0], TRUE, 0, nullptr), "PauseClusterNodeEx"); });
    check(ResumeClusterNodeEx(nodes_[0], FailbackGroupsImmediately, 0), "ResumeClusterNodeEx");
    return seconds;
  }

 private:
  static int configure() {
    static StateFolder folder;
    std::filesystem::create_directories(folder.path());
    const auto file = folder.path() / "bench.json";
    std::ofstream(file) << R"({"timeouts": {"online_ms": 0, "offline_ms": 0}})";
#if defined(_WIN32)
    SetEnvironmentVariableW(L"CLUSAPI_CONFIG", file.c_str());
#else
    setenv("CLUSAPI_CONFIG", file.c_str(), 1);
#endif
    return 0;
  }

  HNODE open_node(const char* suffix) {
    const Text prefix = cluster_.first_node().substr(0, cluster_.first_node().rfind(u'N'));
    return made(OpenClusterNode(cluster_.get(), (prefix + wide(suffix)).c_str()), "OpenClusterNode");
  }

  void add_group(int number) {
    const std::string name = "Group " + std::to_string(number);
    HGROUP group = made(CreateClusterGroup(cluster_.get(), wide(name).c_str()), "CreateClusterGroup");
    std::vector<HRESOURCE> resources;
    for (int i = 0; i < kResources; ++i)
      resources.push_back(startable(made(CreateClusterResource(group, wide(name + " resource " + std::to_string(i)).c_str(),
                                                     wide("Generic Application").c_str(), 0), "CreateClusterResource")));
    for (int i = kResources / 2; i < kResources; ++i)
      check(AddClusterResourceDependency(resources[static_cast<std::size_t>(i)], resources[static_cast<std::size_t>(i - kResources / 2)]),
            "AddClusterResourceDependency");
    for (HRESOURCE resource : resources) CloseClusterResource(resource);
    groups_.push_back(group);
  }

  Cluster cluster_;
  std::vector<HGROUP> groups_;
  std::vector<HNODE> nodes_;
  bool on_first_ = true;
};

Busy& busy(int groups) {
  static std::map<int, std::unique_ptr<Busy>> all;
  auto& one = all[groups];
  if (!one) one = std::make_unique<Busy>(groups);
  return *one;
}

constexpr int kMoved = 20;

void enumerate(benchmark::State& state) {
  Busy& cluster = busy(static_cast<int>(state.range(0)));
  for (auto each : state) {
    (void)each;
    cluster.enumerate();
  }
}
void move(benchmark::State& state) {
  Busy& cluster = busy(static_cast<int>(state.range(0)));
  for (auto each : state) {
    (void)each;
    cluster.move(kMoved);
    cluster.move(kMoved);
  }
}
void fail_over(benchmark::State& state) {
  Busy& cluster = busy(static_cast<int>(state.range(0)));
  for (auto each : state) {
    (void)each;
    state.SetIterationTime(cluster.fail_over());
  }
}

Growth growth(const std::string& what, const std::string& benchmark, double items = 1) {
  Growth all{"N groups of " + std::to_string(kResources) + " resources: " + what};
  for (const int groups : kSizes) all.by_size[groups] = {benchmark + "/" + std::to_string(groups), items};
  return all;
}

}  // namespace

int main(int argc, char** argv) {
  for (const int groups : kSizes) {
    benchmark::RegisterBenchmark("enumerate", enumerate)->Arg(groups)->UseRealTime()->Unit(benchmark::kMillisecond);
    benchmark::RegisterBenchmark("move", move)->Arg(groups)->UseRealTime()->Unit(benchmark::kMillisecond);
    benchmark::RegisterBenchmark("fail_over", fail_over)->Arg(groups)->UseManualTime()->Unit(benchmark::kMillisecond)->Iterations(1);
  }
  return run_figures(argc, argv, {},
                     {growth("open every resource", "enumerate"), growth("move one group", "move", 2 * kMoved),
                      growth("drain their node", "fail_over")});
}
