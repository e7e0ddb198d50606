#include "explore/explorer.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <fstream>
#include <future>
#include <thread>

#include "base/contains.hpp"
#include "caller.hpp"
#include "failure.hpp"
#include "messages.hpp"
#include "process.hpp"
#include "text.hpp"

namespace clusctl::explore {
namespace {

// Returns the last lines of a file that a spinning program may have made huge.
std::vector<std::string> last_lines(const std::filesystem::path& path) {
  constexpr std::streamoff kRead = 8 << 20;
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  file.seekg(std::max<std::streamoff>(0, static_cast<std::streamoff>(file.tellg()) - kRead));
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) {
    if (line.ends_with('\r')) line.pop_back();
    if (!line.empty()) lines.push_back(std::move(line));
  }
  return lines;
}

void show_end_of_output(const std::vector<std::string>& lines) {
  constexpr std::size_t kShown = 50;
  for (std::size_t i = lines.size() - std::min(lines.size(), kShown); i < lines.size(); ++i)
    print_safe_line(stderr, "%s", lines[i].c_str());
}

class Explorer {
 public:
  explicit Explorer(const Call& call) : call_(call) {
    std::error_code ignored;
    std::filesystem::create_directories(system_path(folder_.path()), ignored);
    result_.options = options_of_trial(call);
    result_.command = call.words;
  }

  Exploration explore() {
    const Trial first = learn();
    const auto is_fatal = [](const Finding& each) { return each.kind != "leak" && each.kind != "use-after-close"; };
    result_.trials.push_back(first);
    result_.options.insert(result_.options.end(), {"--timeout", std::to_string(timeout_after(first))});
    if (std::any_of(first.findings.begin(), first.findings.end(), is_fatal)) {
      result_.left_out = first.disturbances;
      result_.why_left_out = "the command fails without a disturbance";
    } else {
      disturb(first.disturbances);
    }
    return std::move(result_);
  }

 private:
  using Clock = std::chrono::steady_clock;

  Trial learn() {
    std::vector<std::string> options = result_.options, output;
    options.insert(options.end(), {"--timeout", std::to_string(call_.number("--timeout", kFirstTimeout_ms))});
    Trial first = start(kUndisturbed, options, 0, output);
    if (first.interrupted) throw Failure{kFailed, kInterrupted, {}};
    const bool has_failed = first.status != 0 || !first.findings.empty();
    if (!has_failed) std::erase_if(output, [](const std::string& line) { return !line.starts_with(kWarningPrefix); });
    show_end_of_output(output);
    if (first.calls == 0 && first.findings.empty())
      throw Failure{kFailed, "The command made no call of the cluster API, so there is nothing to explore.", {}};
    if (first.status != 0 && first.findings.empty())
      warn("The command exits with " + std::to_string(first.status) + " without a disturbance.");
    std::fprintf(stderr, "Calls: %s. Disturbances to try: %s.\n", std::to_string(first.calls).c_str(),
                 std::to_string(first.disturbances.size()).c_str());
    return first;
  }

  unsigned long timeout_after(const Trial& first) const {
    constexpr unsigned long kLeast_ms = 10'000, kFactor = 5, kSecond_ms = 1'000;
    const unsigned long fitting = kLeast_ms + kFactor * first.milliseconds / kSecond_ms * kSecond_ms;
    return call_.number("--timeout", first.milliseconds >= kFirstTimeout_ms ? kFirstTimeout_ms : fitting);
  }

  // Runs one trial to its end. Threads: any, each with a `slot` of its own.
  Trial start(const std::string& disturbance, const std::vector<std::string>& options, std::size_t slot,
              std::vector<std::string>& output) const {
    std::vector<std::string> words{"explore", "--json", "--only", disturbance};
    if (!call_.has("--keep")) words.insert(words.end(), {"--keep", "never"});
    words.insert(words.end(), options.begin(), options.end());
    words.emplace_back("--");
    words.insert(words.end(), call_.words.begin(), call_.words.end());
    const std::string file = folder_.path() + "/output-" + std::to_string(slot);
    const int status = folder_.run_clusctl(words, file);
    output = last_lines(system_path(file));
    const Json reply = Json::parse(output.empty() ? "" : output.back(), nullptr, false);
    if (!reply.contains("disturbances")) {
      show_end_of_output(output);
      throw Failure{status != 0 ? status : kFailed, "The run with " + described(disturbance) + " has no result.", {}};
    }
    output.pop_back();
    return trial_of(reply);
  }

  bool is_over() {
    if (held_signal()) is_interrupted_ = true;
    const std::chrono::milliseconds budget(call_.number("--budget", 0));
    return is_interrupted_ || (call_.has("--budget") && Clock::now() - begin_ >= budget);
  }

  void work(const std::vector<std::string>& disturbances, std::vector<std::optional<Trial>>& trials, std::size_t slot) {
    std::vector<std::string> output;
    for (std::size_t index = next_++; index < trials.size() && !is_over(); index = next_++) {
      Trial trial;
      try {
        trial = start(disturbances[index], result_.options, slot, output);
      } catch (const Failure&) {  // its output is shown; the findings of the others still count
        has_broken_run_ = true;
        continue;
      }
      if (trial.interrupted) {
        is_interrupted_ = true;
        return;
      }
      if (!trial.findings.empty()) ++with_findings_;
      trials[index] = std::move(trial);
      ++done_;
    }
  }

  void disturb(const std::vector<std::string>& disturbances) {
    constexpr std::chrono::seconds kBetweenReports{2};
    std::vector<std::optional<Trial>> trials(disturbances.size());
    const std::size_t jobs = call_.number("--jobs", std::max(1U, std::thread::hardware_concurrency()));
    std::vector<std::future<void>> workers;
    for (std::size_t slot = 0; slot < std::min(jobs, trials.size()); ++slot)
      workers.push_back(std::async(std::launch::async, [&, slot] { work(disturbances, trials, slot); }));
    std::size_t reported = 0;
    for (auto& worker : workers) {
      while (worker.wait_for(kBetweenReports) == std::future_status::timeout) {
        if (const std::size_t done = done_; std::exchange(reported, done) != done)
          std::fprintf(stderr, "Tried %s of %s, %s with findings.\n", std::to_string(done).c_str(),
                       std::to_string(trials.size()).c_str(), std::to_string(with_findings_.load()).c_str());
      }
      worker.get();
    }
    for (std::size_t i = 0; i < trials.size(); ++i) {
      if (auto& trial = trials[i])
        result_.trials.push_back(std::move(*trial));
      else
        result_.left_out.push_back(disturbances[i]);
    }
    result_.why_left_out = is_interrupted_   ? kInterrupted
                           : has_broken_run_ ? "a run has no result"
                                             : "the time budget is exhausted";
    result_.is_broken_off = is_interrupted_ || has_broken_run_;
  }

  const Call& call_;
  const OwnStateFolder folder_;  // holds the output of the trials, and ends them if this process is killed
  const Clock::time_point begin_ = Clock::now();
  Exploration result_;
  std::atomic<std::size_t> next_{0}, done_{0}, with_findings_{0};
  std::atomic<bool> is_interrupted_{false}, has_broken_run_{false};
};

}  // namespace

std::vector<std::string> options_of_trial(const Call& call) {
  const std::vector<std::string> others{"--only", "--timeout", "--budget", "--jobs", "--junit", "--json"};
  std::vector<std::string> words;
  for (const Call::Given& each : call.given) {
    if (clus::contains(others, each.option)) continue;
    const Option* const option = find_option(call.command->options, each.option);
    if (option != nullptr && option->value.empty()) {
      words.push_back(each.option);
    } else {
      for (const auto& value : each.values) words.insert(words.end(), {each.option, value});
    }
  }
  return words;
}

Exploration explore_all(const Call& call) {
  hold_signals();
  pass_caller_on();
  return Explorer(call).explore();
}

}  // namespace clusctl::explore
