// The contract, without threads and with a clock of its own. Each row is a dialogue: a step, and what follows from it.
//
//   steps:    open, online, ... [ID]   a request, for R unless another id is given; `type` is a control of the type
//             Online=997               the oldest call of that entry point returns; with "event" behind it, it gives one
//             ResourceControl=later    it has returned, and goes on
//             report STATE [NUMBER]    SetResourceStatus; also signal, raise (the event), extend MS, took MS
//             +MS                      time passes
//   follows:  Online                   that entry point is called
//             online:0                 the request is answered with that status
//             failed:5038, progress, !RULE, stop (the worker is told to), the text of the host's end
#include "host/contract/monitor.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace clus::host {
namespace {

class Dialogue final : public Monitor::World, public Clock {
 public:
  std::string play(const std::string& step) {
    std::istringstream words(step);
    std::string first, second;
    std::uint32_t number = 0;
    words >> first >> second >> number;
    if (first[0] == '+')
      pass(std::stoi(first));
    else if (const std::size_t sign = first.find('='); sign != first.npos)
      come_back(first.substr(0, sign), first.substr(sign + 1), second == "event");
    else if (first == "report")
      report(second, number);
    else if (first == "signal")
      monitor_.signal_failure(1, "has signalled");
    else if (first == "raise")
      is_raised_ = true;
    else if (first == "extend")
      monitor_.extend(calls_.front().number, std::stoi(second));
    else if (first == "took")
      monitor_.note_duration(calls_.front(), std::stoi(second));
    else
      ask(first, second.empty() ? "R" : second);
    pass(0);
    return std::exchange(heard_, "");
  }

 private:
  Millis now() const override { return now_; }
  bool is_signalled(Event) override { return is_raised_; }
  void hear(const std::string& what) { heard_ += (heard_.empty() ? "" : " ") + what; }

  void end() override {
    hear("end");
    has_ended_ = true;
  }

  void call(const Call& call) override {
    calls_.push_back(call);
    if (call.entry != Entry::Load) hear(name_of(call.entry));
  }

  void send(const Notice& notice) override {
    const std::string status = ":" + std::to_string(to_win32(notice.answer.status));
    if (notice.news == News::Answered) hear(asked_.at(notice.number - 1) + status);
    if (notice.news == News::Failed) hear("failed" + status);
    if (notice.news == News::Progressed) hear("progress");
    if (notice.news == News::Logged) hear("!" + notice.line.rule);
    if (notice.news == News::GivesUp) hear(notice.text);
  }

  // Only when the monitor has asked for it, so that a wrong next_due() shows.
  void pass(Millis time) {
    const Millis until = now_ + time;
    while (!has_ended_ && monitor_.next_due() <= until) {
      now_ = std::max(now_, monitor_.next_due());
      monitor_.advance();
    }
    now_ = until;
  }

  void come_back(const std::string& entry, const std::string& status, bool gives_event) {
    const auto found = std::find_if(calls_.begin(), calls_.end(), [&](const Call& each) {
      return (each.entry == Entry::Load ? "Load" : name_of(each.entry)) == entry;
    });
    if (found == calls_.end()) return hear("(not called)");
    const std::uint64_t number = found->number;
    if (status == "later") return monitor_.continues(number);
    calls_.erase(found);
    monitor_.returned(number, {{from_win32(static_cast<std::uint32_t>(std::stoi(status)))}, gives_event ? 9 : 0});
  }

  void report(const std::string& state, std::uint32_t checkpoint) {
    const std::map<std::string, Reported> states = {{"Online", Reported::Online},
                                                    {"Offline", Reported::Offline},
                                                    {"Failed", Reported::Failed},
                                                    {"OnlinePending", Reported::OnlinePending},
                                                    {"OfflinePending", Reported::OfflinePending},
                                                    {"NotHere", Reported::NotOnThisNode},
                                                    {"Nowhere", Reported::NotOnAnyNode},
                                                    {"Nonsense", Reported::Unknown}};
    if (!monitor_.report(1, {states.at(state), checkpoint})) hear("stop");
  }

  void ask(const std::string& verb, const std::string& id) {
    const std::map<std::string, Verb> verbs = {
        {"open", Verb::Open},       {"close", Verb::Close},         {"online", Verb::Online},
        {"offline", Verb::Offline}, {"terminate", Verb::Terminate}, {"looks", Verb::LooksAlive},
        {"is", Verb::IsAlive},      {"control", Verb::Control},     {"type", Verb::TypeControl},
        {"unwatch", Verb::Update},  {"quit", Verb::Quit},           {"flood", Verb::Control}};
    asked_.push_back(verb);
    Request request{verbs.at(verb), asked_.size(), verb == "type" ? "t" : id, {id, id == "Other" ? "U" : "T"}};
    if (verb == "unwatch") request.resource.looks_alive_ms = request.resource.is_alive_ms = 0;
    if (verb == "flood") request.control.input.resize(kMostControlBytes + 1);
    monitor_.ask(std::move(request));
  }

  Millis now_ = 1'000'000;
  std::string heard_;
  std::vector<Call> calls_;
  std::vector<std::string> asked_;
  bool is_raised_ = false, has_ended_ = false;
  Monitor monitor_{*this, *this, 200'000};
};

using Steps = std::vector<const char*>;  // "step -> what follows"
struct Story {
  const char* name;
  Steps steps;
};

void play_all(const Steps& prologue, std::initializer_list<Story> stories) {
  for (const Story& story : stories) {
    Dialogue dialogue;
    for (const Steps* steps : {&prologue, &story.steps}) {
      for (const std::string line : *steps) {
        const std::size_t arrow = line.find(" -> ");
        const std::string follows = arrow == line.npos ? "" : line.substr(arrow + 4);
        EXPECT_EQ(dialogue.play(line.substr(0, arrow)), follows) << story.name << ", at: " << line;
      }
    }
  }
}

Steps operator+(Steps first, const Steps& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

const Steps kOpened = {"Load=0", "open -> Startup", "Startup=0 -> Open", "Open=0 -> open:0"};
const Steps kPending = kOpened + Steps{"online -> Online", "Online=997"};
const Steps kOnline = kOpened + Steps{"online -> Online", "Online=0 -> online:0"};

TEST(Monitor, StartsTypesAndOpensResources) {
  play_all({},
           {
               {"Startup waits for the loading", {"open", "Load=0 -> Startup"}},
               {"Startup comes once for a type, in any case of its name",
                {"Load=0", "open -> Startup", "open S", "type", "Startup=0 -> ResourceTypeControl Open Open"}},
               {"one Startup runs at a time", {"Load=0", "open -> Startup", "open Other", "Startup=0 -> Open Startup"}},
               {"a failed Startup fails all who wait, and is tried again",
                {"Load=0", "open -> Startup", "type", "online", "Startup=126 -> type:126 open:126 online:5007",
                 "open -> Startup"}},
               {"a failed Open leaves nothing to close",
                {"Load=0", "open -> Startup", "Startup=0 -> Open", "Open=8 -> open:8", "close -> close:5007"}},
               {"an unknown id is refused", {"online -> online:5007", "terminate -> terminate:5007"}},
               {"Terminate does not run beside Open",
                {"Load=0", "open -> Startup", "Startup=0 -> Open", "terminate", "Open=0 -> open:0 Terminate"}},
               {"the loading has a deadline",
                {"+199999",
                 "+1 -> It timed out waiting for the loading of the DLL to return, after the DeadlockTimeout of 200000 "
                 "ms. end"}},
           });
}

TEST(Monitor, ServesAResourceThatIsOffline) {
  play_all(
      kOpened,
      {
          {"it is opened once", {"open -> open:183"}},
          {"offline calls nothing", {"offline -> offline:0"}},
          {"it is not checked", {"+100000", "is -> is:5004"}},
          {"Close needs no Terminate", {"close -> Close", "terminate", "Close=0 -> close:0 terminate:5007"}},
          {"it is opened again behind its Close", {"close -> Close", "open", "Close=0 -> close:0 Open"}},
          {"Terminate cleans up after an earlier host, once",
           {"terminate -> Terminate", "Terminate=0 -> terminate:0", "terminate -> terminate:0"}},
          {"an error of Online is told after Terminate",
           {"online -> Online", "Online=5 -> Terminate", "Terminate=0 -> online:5"}},
          {"a worker may be faster than Online", {"online -> Online", "report Online", "Online=997 -> online:0"}},
          {"its failure outweighs the success of Online",
           {"online -> Online", "report Failed", "Online=0 -> Terminate"}},
          {"an Online that Terminate has overtaken is terminated again",
           {"online -> Online", "terminate -> Terminate", "Terminate=0", "Online=997 -> Terminate",
            "Terminate=0 -> online:995 terminate:0"}},
          {"an Online that hangs ends the host, not the pending time",
           {"online -> Online", "+299999",
            "+1 -> It timed out waiting for Online of \"R\" to return, after the DeadlockTimeout of 300000 ms. end"}},
          {"a slow call is told once", {"online -> Online", "took 300", "took 301 -> !slow-call", "took 999"}},
          {"Terminate may take its time", {"terminate -> Terminate", "took 9000"}},
          {"a report is late", {"report Online -> !late-report stop", "signal"}},
          {"a report after Close has no resource",
           {"close -> Close", "Close=0 -> close:0", "report Online -> !wrong-handle stop"}},
      });
}

TEST(Monitor, FollowsAPendingResource) {
  play_all(
      kPending,
      {
          {"a final state needs no new checkpoint",
           {"report OnlinePending 1 -> progress", "report Online 1 -> online:0"}},
          {"without a report it is terminated",
           {"+179999", "+1 -> Terminate", "report Online -> stop", "Terminate=0 -> online:1460",
            "report Online -> !late-report stop"}},
          {"the time is that between reports",
           {"+170000", "report OnlinePending 1 -> progress", "+170000", "report OnlinePending 2 -> progress", "+179999",
            "+1 -> Terminate"}},
          {"the same checkpoint wins no time",
           {"report OnlinePending 1 -> progress", "+170000", "report OnlinePending 1 -> !same-checkpoint",
            "report OnlinePending 1", "+10000 -> Terminate"}},
          {"it fails", {"report Failed -> Terminate stop", "Terminate=0 -> online:5038"}},
          {"it cannot run here", {"report NotHere -> Terminate stop", "Terminate=0 -> online:5071"}},
          {"it can run nowhere", {"report Nowhere -> Terminate stop", "Terminate=0 -> online:5005"}},
          {"the opposite state is a failure", {"report Offline -> !wrong-state Terminate stop"}},
          {"an unknown state is one, too", {"report Nonsense -> !wrong-state Terminate stop"}},
          {"the other pending state is only told", {"report OfflinePending 1 -> !wrong-state progress"}},
          {"SignalFailure ends the start", {"signal -> Terminate", "Terminate=0 -> online:5038"}},
          {"Offline waits, and controls pass it",
           {"offline", "control -> ResourceControl", "ResourceControl=0 -> control:0",
            "report Online -> online:0 Offline"}},
          {"the time runs during a control", {"control -> ResourceControl", "+180000 -> Terminate"}},
          {"Terminate cancels what came before, but not what follows",
           {"offline", "terminate -> offline:995 Terminate", "online", "Terminate=0 -> online:995 terminate:0 Online"}},
          {"Close cancels it", {"offline", "close -> offline:995 Terminate", "Terminate=0 -> online:995 Close"}},
      });
}

TEST(Monitor, ChecksAResourceThatIsOnline) {
  play_all(
      kOnline,
      {
          {"LooksAlive comes at its interval",
           {"+4999", "+1 -> LooksAlive", "+700", "LooksAlive=0", "+4999", "+1 -> LooksAlive"}},
          {"IsAlive comes at its own, and goes first",
           {"+60000 -> LooksAlive", "LooksAlive=0 -> IsAlive", "IsAlive=0", "+4999"}},
          {"IsAlive may overrule LooksAlive",
           {"+5000 -> LooksAlive", "LooksAlive=5038 -> IsAlive", "IsAlive=0", "+4999"}},
          {"a false IsAlive is told after Terminate",
           {"+5000 -> LooksAlive", "LooksAlive=5038 -> IsAlive", "IsAlive=5038 -> Terminate",
            "Terminate=0 -> failed:5038", "+100000", "online -> Online"}},
          {"a check that was asked for is told to the asker alone",
           {"looks -> LooksAlive", "LooksAlive=5038 -> IsAlive", "IsAlive=5038 -> Terminate",
            "Terminate=0 -> looks:5038"}},
          {"intervals of 0 end the checks", {"unwatch", "+900000", "is -> IsAlive", "IsAlive=0 -> is:0"}},
          {"a check waits for a control",
           {"control -> ResourceControl", "+9000", "ResourceControl=1 -> control:1 LooksAlive"}},
          {"Terminate does not wait for a check",
           {"is -> IsAlive", "terminate -> Terminate", "Terminate=0 -> is:995 terminate:0", "online",
            "IsAlive=5038 -> Online"}},
          {"SignalFailure is told once", {"signal -> Terminate", "signal", "Terminate=0 -> failed:5038"}},
          {"a late report changes nothing", {"report Offline -> !late-report", "online -> online:0"}},
          {"but one of a failure does", {"report Failed -> !late-report Terminate stop", "Terminate=0 -> failed:5038"}},
          {"Offline may be pending",
           {"offline -> Offline", "Offline=997", "+9000", "report Offline -> offline:0", "terminate -> terminate:0"}},
          {"an error of Offline leads to Terminate",
           {"offline -> Offline", "Offline=5 -> Terminate", "Terminate=0 -> offline:5"}},
          {"Close terminates it first", {"close -> Terminate", "Terminate=0 -> Close", "Close=0 -> close:0"}},
      });
  play_all(kOpened + Steps{"online -> Online", "Online=0 event -> online:0"},
           {
               {"an event replaces LooksAlive", {"+59999", "+1 -> IsAlive"}},
               {"it leads to IsAlive", {"raise", "+100 -> IsAlive", "IsAlive=5038 -> Terminate"}},
               {"a false alarm is looked at once a second",
                {"raise", "+100 -> IsAlive", "IsAlive=0", "+999", "+1 -> IsAlive"}},
               {"it is forgotten with the next start",
                {"offline -> Offline", "Offline=0 -> offline:0", "raise", "online -> Online", "Online=0 -> online:0",
                 "+5000 -> LooksAlive"}},
           });
}

TEST(Monitor, OrdersControls) {
  play_all(
      kOpened,
      {
          {"those of a resource come one at a time",
           {"control -> ResourceControl", "control", "ResourceControl=234 -> control:234 ResourceControl"}},
          {"so do those of a type",
           {"type -> ResourceTypeControl", "type", "ResourceTypeControl=0 -> type:0 ResourceTypeControl"}},
          {"resources do not wait for each other", {"control -> ResourceControl", "open S -> Open"}},
          {"one that goes on holds up nothing",
           {"control -> ResourceControl", "close", "ResourceControl=later -> Close", "Close=0 -> close:0",
            "ResourceControl=7 -> control:7"}},
          {"it may extend its time, but has to end",
           {"control -> ResourceControl", "ResourceControl=later", "+290000", "extend 50000", "+49999",
            ("+1 -> It timed out waiting for ResourceControl 0x00000000 of \"R\" to call EndControlCall, after the "
             "DeadlockTimeout of 50000 ms. end")}},
          {"too much input is refused", {"flood -> flood:87"}},
      });
}

TEST(Monitor, EndsItsResourcesBeforeItself) {
  play_all(kOnline, {
                        {"in order", {"quit -> Terminate", "open S", "Terminate=0 -> Close", "Close=0 -> end"}},
                        {"whatever the DLL does", {"quit -> Terminate", "+4999", "+1 -> end"}},
                    });
}

}  // namespace
}  // namespace clus::host
