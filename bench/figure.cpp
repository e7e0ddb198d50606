#include "figure.hpp"

#include <algorithm>
#include <cstdio>
#include <initializer_list>
#include <map>

namespace clus::bench {
namespace {

// Before the user's own, which win. The times of one benchmark spread over the run, so that a disturbance hits all alike.
const char* const kOptions[] = {"--benchmark_repetitions=11", "--benchmark_enable_random_interleaving=true",
                                "--benchmark_min_time=0.2"};

using Times = std::map<std::string, std::vector<double>>;   // seconds, or what a counter counts; one of each repetition

// Shows the statistics of a benchmark and keeps the times of its repetitions.
class Reporter final : public benchmark::ConsoleReporter {
 public:
  Reporter() : ConsoleReporter(OO_Tabular) {}

  // Without what the distribution's build of the library says of itself.
  bool ReportContext(const Context& context) override {
    name_field_width_ = context.name_field_width;
    printed_header_ = false;
    prev_counters_.clear();
    return true;
  }

  void ReportRuns(const std::vector<Run>& runs) override {
    std::vector<Run> shown;
    for (const Run& run : runs) {
      if (run.run_type == Run::RT_Aggregate || run.error_occurred || run.repetitions <= 1) shown.push_back(run);
      if (run.error_occurred) failed_ = true;
      else if (run.run_type == Run::RT_Iteration) keep(run);
    }
    ConsoleReporter::ReportRuns(shown);
  }

  Times& times() { return times_; }
  bool failed() const { return failed_; }

 private:
  void keep(const Run& run) {
    times_[name_of(run)].push_back(seconds(run));
    for (const auto& [counter, value] : run.counters) times_[name_of(run) + ":" + counter].push_back(value);
  }
  static std::string name_of(const Run& run) {
    return run.run_name.args.empty() ? run.run_name.function_name : run.run_name.function_name + "/" + run.run_name.args;
  }
  static double seconds(const Run& run) {
    return run.real_accumulated_time / static_cast<double>(std::max<benchmark::IterationCount>(run.iterations, 1));
  }

  Times times_;
  bool failed_ = false;
};

struct Spread { double lower = 0, median = 0, upper = 0; };    // quartiles

Spread spread_of(const std::vector<double>& sorted, double items) {
  const auto at = [&](double part) { return sorted[static_cast<std::size_t>(part * static_cast<double>(sorted.size() - 1) + 0.5)] / items; };
  return {at(0.25), at(0.5), at(0.75)};
}

std::string scaled_text(double value, std::initializer_list<const char*> units) {
  auto unit = units.begin();
  for (; value >= 1000 && unit + 1 != units.end(); ++unit) value /= 1000;
  char text[32];
  std::snprintf(text, sizeof text, "%.3g %s", value, *unit);
  return text;
}

std::string value_text(const Figure& figure, double value) {
  if (figure.limit_bytes > 0) return scaled_text(value, {"bytes", "kB", "MB", "GB"});
  return scaled_text(value * 1e9, {"ns", "us", "ms", "s"});
}

std::string spread_text(const Figure& figure, const Spread& spread) {
  const auto text = [&](double value) { return value_text(figure, value); };
  return text(spread.median) + " (" + text(spread.lower) + " - " + text(spread.upper) + ")";
}

void print_row(const Figure& figure, const Times& times) {
  const auto measured = times.find(figure.measured.benchmark);
  const auto peer = times.find(figure.peer.benchmark);
  const bool limited = figure.peer.benchmark.empty();
  if (measured == times.end() || (!limited && peer == times.end())) return;
  const Spread ours = spread_of(measured->second, figure.measured.items);
  const Spread theirs = limited ? Spread{0, figure.limit_bytes > 0 ? figure.limit_bytes : figure.limit_ns / 1e9, 0} : spread_of(peer->second, figure.peer.items);
  const double ratio = ours.median / theirs.median;
  std::printf("figure\t%s\t%s\t%s\t%.3g\n", figure.text.c_str(), spread_text(figure, ours).c_str(),
              (limited ? value_text(figure, theirs.median) : spread_text(figure, theirs)).c_str(), ratio);
}

void print_row(const Growth& growth, const Times& times) {
  for (const auto& [size, measured] : growth.by_size)
    if (!times.contains(measured.benchmark)) return;
  std::printf("growth\t%s\ts", growth.text.c_str());
  for (const auto& [size, measured] : growth.by_size)
    std::printf("\t%d\t%g", size, spread_of(times.at(measured.benchmark), measured.items).median);
  std::printf("\n");
}

}  // namespace

benchmark::internal::Benchmark* add_benchmark(const char* name, const std::function<void(benchmark::State&)>& body) {
  return benchmark::RegisterBenchmark(name, body);
}

benchmark::internal::Benchmark* measure(const char* name, const std::function<double()>& once) {
  const auto repeat = [once](benchmark::State& state) {
    while (state.KeepRunning()) state.SetIterationTime(once());
  };
  return add_benchmark(name, repeat)->UseManualTime()->Unit(benchmark::kMillisecond);
}

int run_figures(int argc, char** argv, const std::vector<Figure>& figures, const std::vector<Growth>& growths) {
  std::vector<char*> arguments{argv[0]};
  for (const char* option : kOptions) arguments.push_back(const_cast<char*>(option));   // read only
  arguments.insert(arguments.end(), argv + 1, argv + argc);
  int count = static_cast<int>(arguments.size());
  benchmark::Initialize(&count, arguments.data());
  if (benchmark::ReportUnrecognizedArguments(count, arguments.data())) return 2;
  Reporter reporter;
  benchmark::RunSpecifiedBenchmarks(&reporter);
  for (auto& [name, times] : reporter.times()) std::sort(times.begin(), times.end());
  for (const Figure& figure : figures) print_row(figure, reporter.times());
  for (const Growth& growth : growths) print_row(growth, reporter.times());
  return reporter.failed() ? 1 : 0;
}

}  // namespace clus::bench
