#pragma once
// The resource App is run by a resource DLL, whose supervisor is the test. It has its first order, to start.
#include "hosted.hpp"
#include "model/hosting/dll_resources.hpp"
#include "model/hosting/dll_types.hpp"
#include "model/hosting/reports.hpp"

namespace clus::model::test {

class Supervised : public Hosted {
 protected:
  Supervised() {
    EXPECT_TRUE(hand_to_dlls(context_, cluster_, {"supervisor", {{"Worker"}}}, MissingTypes::AreRegistered));
    EXPECT_TRUE(delete_resource(context_, cluster_, app_));
    app_ = add("App", "Worker");
    EXPECT_EQ(online_group(program(), cluster_, group_, {}).error(), Error::IoPending);
  }

  // Returns the last order of App, as its supervisor reads it.
  failover::Order order() {
    return read_dll_resources(context_, cluster_, Reach::AllClusters)->dll_resources.at(app_)->order;
  }

  Error say(std::uint32_t number, Error status = Error::None, const std::string& why = {}) {
    return report(context_, cluster_, app_, {number, status, why}).error();
  }
};

}  // namespace clus::model::test
