#pragma once
// A figure is a ratio: the median time of one benchmark by that of its peer, measured in the same run with both taking
// turns, or by a limit, which may also be one of memory. It is printed and never judged: no build fails because a machine
// is busy.
#include <benchmark/benchmark.h>

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace clus::bench {

// What one time of a benchmark counts for; `items` as when its time is that of many nodes.
struct Measured {
  std::string benchmark{};     // name with its arguments, "create/100"; of a counter in seconds: "create:commit"
  double items = 1;
};

struct Figure {
  std::string text{};
  Measured measured{};
  Measured peer{};             // benchmark empty: the limit
  double limit_ns = 0;
  double limit_bytes = 0;      // above 0: what is measured is memory, told by a counter
};

// One job at three or more sizes. scripts/bench prints the exponent from each size to the next.
struct Growth {
  std::string text{};
  std::map<int, Measured> by_size{};
};

benchmark::internal::Benchmark* add_benchmark(const char* name, const std::function<void(benchmark::State&)>& body);

// Registers one whose time is the seconds that `once` returns.
benchmark::internal::Benchmark* measure(const char* name, const std::function<double()>& once);

// Runs what is registered, in random turns and repeatedly, and prints the rows of the figures whose benchmarks have run
// (--benchmark_filter may leave some out): "figure", text, measured with its quartiles, peer, ratio, split by tabs.
// The row of a growth is "growth", text, the unit "s" or "B", and each size with its median.
// Returns what main() returns.
int run_figures(int argc, char** argv, const std::vector<Figure>& figures, const std::vector<Growth>& growths = {});

}  // namespace clus::bench
