#pragma once
// Tests a long-running service in rounds. Each round runs the --workload command once, and then polls the --check
// command for a while. A service may miss work before it is ready or during an outage, so only a round that begins
// afterward has to pass.
// For the main thread only. The journal and the outage must outlive the object.
#include <functional>

#include "explore/outage.hpp"

namespace clusctl::explore {

class ServiceRounds {
 public:
  // `passes` runs the shell command given for "--workload" or "--check", and returns whether it succeeded.
  ServiceRounds(const Journal& journal, Outage& outage, std::function<bool(const char* option)> passes)
      : journal_(journal), outage_(outage), passes_(std::move(passes)) {}

  // Runs the workload or the check command, if either is due. Call it periodically while the service runs.
  void step();

  int round() const { return round_; }
  bool has_recovered() const { return has_recovered_; }
  bool has_failed_workload() const { return has_failed_workload_; }  // whether the latest workload command failed

 private:
  enum class Period { Before, During, After };  // timing relative to the injected fault and its outage
  Period period() const;

  const Journal& journal_;
  Outage& outage_;
  const std::function<bool(const char*)> passes_;
  int round_ = 0, passed_rounds_ = 0;
  Period period_of_round_ = Period::Before;
  std::chrono::milliseconds patience_{250};
  std::optional<Clock::time_point> end_of_round_;
  bool has_passed_ = false, has_recovered_ = false, has_failed_workload_ = false;
};

}  // namespace clusctl::explore
