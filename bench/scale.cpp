// How the time of CreateCluster grows with the number of nodes.
#include "cluster.hpp"
#include "figure.hpp"

using namespace clus::bench;

int main(int argc, char** argv) {
  const StateFolder folder;
  const Cluster open(1);
  Growth growth{"create a cluster of N nodes"};
  for (const int nodes : {100, 1'000, 10'000}) {
    benchmark::RegisterBenchmark("create", [](benchmark::State& state) {
      for (auto each : state) {
        (void)each;
        if (!create_and_destroy(state, static_cast<std::size_t>(state.range(0)))) return;
      }
    })->Arg(nodes)->UseManualTime()->Unit(benchmark::kMillisecond);
    growth.by_size[nodes] = {"create/" + std::to_string(nodes)};
  }
  return run_figures(argc, argv, {}, {growth});
}
