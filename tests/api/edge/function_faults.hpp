#pragma once
// Faults of functions, added as another program would: through an engine that is not the library's.
#include "../running_fixture.hpp"
#include "engine/stored_faults.hpp"

namespace clus::test {

class FunctionFaults : public RunningTest {
 protected:
  static clus::faults::Fault fault_of(std::string_view function, DWORD code, std::uint32_t times = 1) {
    clus::faults::Fault fault;
    fault.kind = clus::faults::Kind::Function;
    fault.name = function;
    fault.status = from_win32(code);
    fault.times = times;
    return fault;
  }
  static clus::faults::Fault delay_of(std::string_view function, Millis delay_ms) {
    clus::faults::Fault fault = fault_of(function, 0);
    fault.delay_ms = delay_ms;
    return fault;
  }

  // Returns the number of the fault.
  static std::uint32_t inject(const clus::faults::Fault& fault, const std::string& cluster = "C1") {
    const auto number = engine::add_fault(config::system_environment(), cluster, fault);
    EXPECT_TRUE(number) << fault.name << ": " << to_win32(number.error());
    return number ? *number : 0;
  }

  // Returns the names of the functions whose faults are not used up.
  static std::vector<std::string> left(const std::string& cluster = "C1") {
    const auto all = engine::list_faults(config::system_environment(), cluster);
    if (!all) return {"(not listed)"};
    std::vector<std::string> names;
    for (const auto& fault : *all) names.push_back(fault.name);
    return names;
  }
};

}  // namespace clus::test
