#include "explore/trial.hpp"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <fstream>

#include "actions.hpp"
#include "base/contains.hpp"
#include "caller.hpp"
#include "config/exploration.hpp"
#include "explore/plan.hpp"
#include "process.hpp"
#include "session.hpp"
#include "text.hpp"

namespace clusctl::explore {
namespace {

using Clock = std::chrono::steady_clock;
constexpr std::chrono::seconds kWithoutQuorum{2};

// What the journal says of the processes that have called the API.
struct Processes {
  int without_exit = 0;
  bool has_aborted = false;
};

// Returns how a program has crashed; empty: the status is an exit code.
std::string crash_of(int status, [[maybe_unused]] bool is_signal, const Processes& processes) {
#if defined(_WIN32)
  if (processes.has_aborted) return "abort()";
  const auto code = static_cast<DWORD>(status);
  const bool is_exception = code >> 16 == 0xC000 || code == 0x80000003 || code == 0xE0434352 || code == 0xE06D7363;
  char text[32];
  std::snprintf(text, sizeof text, "exception 0x%08lX", code);
  return is_exception ? text : "";
#else
  // A shell passes the end of its child on as such a status. But so does a program that exits with a Win32 code.
  if (!is_signal && processes.without_exit == 0) return {};
  constexpr int kSignalBase = 128;
  for (const int signal : {SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGKILL, SIGSEGV})
    if (status == kSignalBase + signal) return "signal " + std::to_string(signal);
  return {};
#endif
}

void restore_quorum() {
  const Session session;
  for (const Json& cluster : session.request("cluster list")) {
    try {
      if (cluster.at("quorum") == false) (void)session.request("quorum restore", cluster.value("name", ""));
    } catch (const Refusal&) {  // NOLINT(bugprone-empty-catch): the command has restored or destroyed it meanwhile
    }
  }
}

class TrialRun {
 public:
  TrialRun(const Call& call, const OwnStateFolder& folder, Trial& trial)
      : call_(call),
        folder_(folder),
        trial_(trial),
        timeout_(call.number("--timeout", kFirstTimeout_ms)),
        journal_(system_path(folder.path() + clus::config::kJournal)) {
    const auto chosen = clus::config::Disturbance::from_text(trial.disturbance);
    cuts_quorum_ = chosen && chosen->name == "quorum-lost";
  }

  void perform() {
    CloseCluster(nullptr);  // the library reads the variables at its first call, and they are not for this process
    const std::string library_folder = Session().request("store folder").at("folder");
    std::error_code ignored;
    std::filesystem::create_directories(journal_.parent_path(), ignored);
    put_variable("CLUSAPI_EXPLORE_FOLDER", library_folder);
    put_variable("CLUSAPI_EXPLORE_ONLY", trial_.disturbance);
    const auto begin = Clock::now();
    trial_.status = run_in_time(call_.words);
    trial_.milliseconds = static_cast<unsigned long>((Clock::now() - begin) / std::chrono::milliseconds(1));
    put_variable("CLUSAPI_EXPLORE_FOLDER", {});
    if (folder_.ending() == OwnStateFolder::Ending::NotStarted)
      throw Failure{trial_.status, "The command cannot be explored, because it does not start.", {}};
    Processes processes;
    read_journal([&](const Json& record) {
      processes.without_exit += record.value("processes", 0);
      processes.has_aborted = processes.has_aborted || record.contains("aborted");
    });
    const std::string crash = crash_of(trial_.status, folder_.has_ended_by_signal(), processes);
    if (is_late_)
      find("hang", "the command does not exit");
    else if (!crash.empty())
      find("crash", "the command is terminated by " + crash);
    learn_from_journal(!crash.empty());
    trial_.interrupted = folder_.ending() == OwnStateFolder::Ending::Interrupted;
    if (call_.has("--check") && !is_late_ && crash.empty() && !trial_.interrupted) run_check();
  }

 private:
  int run_in_time(const std::vector<std::string>& command) {
    const auto deadline = Clock::now() + timeout_;
    return folder_.run(command, call_.has("--no-preload") ? Preload::Off : Preload::On, [&] {
      end_loss_of_quorum();
      is_late_ = Clock::now() > deadline;
      return !is_late_;
    });
  }

  // A program may wait for the quorum, so it comes back.
  void end_loss_of_quorum() {
    if (!cuts_quorum_) return;
    if (!cut_at_) {
      std::ifstream journal(journal_);
      for (std::string line; std::getline(journal, line);)
        if (line.starts_with("{\"disturbed\"")) cut_at_ = Clock::now();
    } else if (Clock::now() > *cut_at_ + kWithoutQuorum) {
      cuts_quorum_ = false;
      restore_quorum();
    }
  }

  void run_check() {
    if (std::exchange(cuts_quorum_, false)) restore_quorum();
    put_variable("CLUSCTL_EXIT_STATUS", std::to_string(trial_.status));
    const int status = run_in_time(shell_command(call_.text("--check")));
    trial_.interrupted = folder_.ending() == OwnStateFolder::Ending::Interrupted;
    if (status != 0) find("check", is_late_ ? "the check does not exit" : "the check fails");
  }

  template <class Take>
  void read_journal(const Take& take) const {
    std::ifstream journal(journal_);
    for (std::string line; std::getline(journal, line);) {
      const Json record = Json::parse(line, nullptr, false);
      if (record.is_object()) take(record);  // else its writer was killed
    }
  }

  void learn_from_journal(bool has_crashed) {
    Plan plan;
    read_journal([&](const Json& record) {
      trial_.disturbed = record.value("disturbed", trial_.disturbed);
      trial_.truncated = record.value("truncated", trial_.truncated);
      if (record.contains("never_closed") && !has_crashed)
        find("leak", "a handle from " + record.value("opened_by", "") + " is leaked");
      if (record.contains("used_after_close"))
        find("use-after-close", record.value("used_after_close", "") + " gets a closed handle");
      if (!record.contains("function")) return;
      ++trial_.calls;
      plan.learn(record);
    });
    trial_.disturbances = plan.disturbances();
  }

  void find(const std::string& kind, const std::string& text) {
    const auto is_equal = [&](const Finding& each) { return each.text == text; };
    if (clus::contains(call_.list("--ignore"), kind)) return;
    if (std::none_of(trial_.findings.begin(), trial_.findings.end(), is_equal)) trial_.findings.push_back({kind, text});
  }

  const Call& call_;
  const OwnStateFolder& folder_;
  Trial& trial_;
  const std::chrono::milliseconds timeout_;
  const std::filesystem::path journal_;
  bool is_late_ = false, cuts_quorum_ = false;
  std::optional<Clock::time_point> cut_at_;
};

}  // namespace

std::vector<std::string> finding_kinds() { return {"crash", "hang", "leak", "use-after-close", "check"}; }

Json json_of(const Trial& trial) {
  Json findings = Json::array();
  for (const Finding& each : trial.findings) findings.push_back({{"kind", each.kind}, {"text", each.text}});
  return {{"disturbance", trial.disturbance},
          {"disturbed", trial.disturbed},
          {"interrupted", trial.interrupted},
          {"status", trial.status},
          {"milliseconds", trial.milliseconds},
          {"findings", findings},
          {"calls", trial.calls},
          {"truncated", trial.truncated},
          {"disturbances", trial.disturbances}};
}

Trial trial_of(const Json& json) {
  Trial trial;
  json.at("disturbance").get_to(trial.disturbance);
  json.at("disturbed").get_to(trial.disturbed);
  json.at("interrupted").get_to(trial.interrupted);
  json.at("status").get_to(trial.status);
  json.at("milliseconds").get_to(trial.milliseconds);
  for (const Json& each : json.at("findings"))
    trial.findings.push_back({each.value("kind", ""), each.value("text", "")});
  json.at("calls").get_to(trial.calls);
  json.at("truncated").get_to(trial.truncated);
  json.at("disturbances").get_to(trial.disturbances);
  return trial;
}

Trial run_trial(const Call& call) {
  Trial trial;
  trial.disturbance = call.text("--only");
  trial.interrupted = true;  // unless the command is reached
  trial.status = run_in_own_folder(call, [&](const OwnStateFolder& folder) {
    TrialRun(call, folder, trial).perform();
    return trial.status;
  });
  if (call.has("--fail-on-error") && trial.status != 0 && trial.findings.empty())
    trial.findings.push_back({"error", "the command exits with " + std::to_string(trial.status)});
  return trial;
}

}  // namespace clusctl::explore
