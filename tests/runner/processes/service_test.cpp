// service_test.py has the cases that need systemd.
#include "ground.hpp"

namespace clus::runner {
namespace {

using Service = DriverTest;

TEST_F(Service, FailsWithoutSystemdAndIsTerminatedAllTheSame) {
  const Grant grant{.lock = "unit/web.service", .what = ServiceGrant{"web.service"}};
  const auto driver = drive(grant);
  EXPECT_TRUE(fails_with(driver->start({}), 50, "does not run systemd"));
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_EQ(drive(grant)->terminate({}), Outcome{});
}

TEST_F(Service, MustNameAService) {
  for (const char* name : {"", "web", "web.socket", "../web.service", "web@.service", "a b.service", "*.service"})
    EXPECT_TRUE(fails_with(drive({.lock = "unit/x", .what = ServiceGrant{name}})->start({}), 123, "ServiceName"));
}

}  // namespace
}  // namespace clus::runner
