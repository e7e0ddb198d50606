#pragma once
// Runs the calls of drivers, each in a thread of its own, and brings what they say to the foreman. For the main thread.
#include <map>
#include <memory>
#include <thread>

#include "node/runner/inbox.hpp"
#include "runner/dlls/dlls.hpp"
#include "runner/network/network.hpp"
#include "runner/processes/processes.hpp"

namespace clus::node {

class Calls {
 public:
  Calls(runner::Network& network, runner::Processes& processes, runner::Dlls& dlls, Inbox& inbox)
      : network_(network), processes_(processes), dlls_(dlls), inbox_(inbox) {}

  void begin(const model::Assignment& assignment, const runner::Grant& grant, runner::Call call);
  void cancel(const std::string& resource_id);
  runner::Driver* driver_of(const std::string& resource_id);  // null: it has none

  // What drivers have found, with the assignments of their starts. The caller erases what it has stored.
  struct Finding {
    model::Assignment assignment;
    model::PropertyTexts values;
  };
  std::map<std::string, Finding>& findings() { return findings_; }

  // Failed stops that drivers have forgiven, oldest first. The caller erases what it has stored.
  struct ForgivenStop {
    model::Assignment assignment;
    std::string why;
  };
  std::vector<ForgivenStop>& forgiven_stops() { return forgiven_stops_; }

 private:
  struct Driven {
    std::uint64_t number = 0;  // tells it from earlier drivers of the resource
    runner::Timing timing{};
    std::unique_ptr<runner::Driver> driver{};
    std::jthread call{};
  };

  runner::Voice voice_of(const model::Assignment& assignment, std::uint64_t number);
  std::unique_ptr<runner::Driver> drive(const runner::Grant& grant, runner::Voice voice, const runner::Timing& timing);
  void end(const model::Assignment& assignment, runner::Call call, const runner::Outcome& outcome,
           runner::Foreman& foreman);

  runner::Network& network_;
  runner::Processes& processes_;
  runner::Dlls& dlls_;
  Inbox& inbox_;
  std::map<std::string, Driven> driven_;  // by resource, while the machine may have anything of it
  std::map<std::string, Finding> findings_;
  std::vector<ForgivenStop> forgiven_stops_;
  std::uint64_t count_ = 0;
};

}  // namespace clus::node
