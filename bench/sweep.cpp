// How time grows: every function that adds, removes, starts or asks, N, 3 N and 10 N times. The scenes are in sweep/.
// --benchmark_filter chooses among them, and CLUS_SWEEP_N sets another N.
// Under tests/node/loopback_site.py it uses that site, with a smaller N.
#include <cstdio>
#include <ctime>
#include <fstream>
#include <iostream>
#include <set>

#include "figure.hpp"
#include "sweep/scene.hpp"

using namespace clus::bench;

namespace {

constexpr int kMultiples[] = {1, 3, 10};
constexpr int kFewerOnSite = 3;  // where each change takes ten times as long

double processor_seconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

double wall_seconds() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

// Resources start and stop at once, so that a call has done all its work when it returns.
void configure(const std::filesystem::path& folder, const char* daemon) {
  const std::filesystem::path file = folder / "sweep.json";
  std::filesystem::create_directories(folder);
  std::ofstream out(file);
  out << R"({"state_dir": "state", "timeouts": {"online_ms": 0, "offline_ms": 0})";
  if (daemon) out << R"(, "engine": "clusnode", "clusnode": )" << daemon;
  out << "}";
  unsetenv("CLUSAPI_STATE_DIR");
  setenv("CLUSAPI_CONFIG", file.c_str(), 1);
}

// The rows are known only when their scene has been played.
class Rows {
 public:
  explicit Rows(bool on_site) : on_site_(on_site) {}

  void play(const Script& script, benchmark::State& state) {
    while (state.KeepRunning()) {
      for (const int multiple : kMultiples) {
        const int n = multiple * script.n;
        Scene scene(n, on_site_ ? wall_seconds : processor_seconds);  // on a site the daemons do most of the work
        script.play(scene);
        for (const Step& step : scene.steps()) note(script, n, step, state);
      }
    }
  }

  const std::vector<Growth>& growths() const { return growths_; }
  bool failed() const { return failed_; }

 private:
  void note(const Script& script, int n, const Step& step, benchmark::State& state) {
    const std::string title = std::string(script.name) + ": " + step.name;
    if (step.error != ERROR_SUCCESS) {
      std::cerr << title << ": error " << step.error << " with N = " << n << '\n';
      failed_ = true;
      return;
    }
    const auto counter = [&](int count) { return step.name + "/" + std::to_string(count); };
    const auto measured = [&](int count) { return Measured{std::string(script.name) + ":" + counter(count)}; };
    state.counters[counter(n)] = step.seconds;
    if (!titles_.insert(title).second) return;
    std::string text = (on_site_ ? "site, " : "") + title;
    if (step.grows) text.append(" (").append(step.grows) += ')';
    growths_.push_back({text});
    for (const int multiple : kMultiples) growths_.back().by_size[multiple * script.n] = measured(multiple * script.n);
  }

  const bool on_site_;
  std::set<std::string> titles_;
  std::vector<Growth> growths_;
  bool failed_ = false;
};

}  // namespace

int main(int argc, char** argv) {
  const char* const daemon = std::getenv("CLUS_SITE_DAEMON");
  const char* const n = std::getenv("CLUS_SWEEP_N");
  const Folder folder;
  configure(folder.path(), daemon);
  Rows rows(daemon != nullptr);
  for (const auto scripts :
       {cluster_scripts, group_scripts, resource_scripts, control_scripts, registry_scripts, notify_scripts}) {
    for (Script script : scripts()) {
      if (daemon) script.n /= kFewerOnSite;
      if (n) script.n = std::stoi(n);
      const auto play = [&rows, script](benchmark::State& state) { rows.play(script, state); };
      add_benchmark(script.name, play)->Iterations(1);
    }
  }
  std::string repetitions = daemon ? "--benchmark_repetitions=1" : "--benchmark_repetitions=3";
  std::vector<char*> arguments(argv, argv + argc);
  arguments.insert(arguments.begin() + 1, repetitions.data());
  std::cout.setstate(std::ios::failbit);  // the library's own table would have a column for each step
  const int status = run_figures(static_cast<int>(arguments.size()), arguments.data(), {}, rows.growths());
  return rows.failed() ? 1 : status;
}
