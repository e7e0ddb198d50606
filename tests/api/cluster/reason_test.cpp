// The forms that take a reason do what the plain ones do, leave the last error alone, and the log says why.
#include "../running_fixture.hpp"

namespace clus::test {
namespace {

class Reason : public RunningTest {
 protected:
  void expect_logged(const std::string& function) {
    EXPECT_EQ(GetLastError(), kUntouched);
    EXPECT_NE(log_text().find(function + ": reason: tidy"), std::string::npos) << function;
  }
  const Text why_ = wide("tidy");
};

TEST_F(Reason, of_a_dependency) {
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App"), disk = new_resource(group, "Disk");
  SetLastError(kUntouched);
  EXPECT_EQ(AddClusterResourceDependencyEx(app.get(), disk.get(), why_.c_str()), kSuccess);
  expect_logged("AddClusterResourceDependencyEx");
  EXPECT_EQ(AddClusterResourceDependencyEx(app.get(), disk.get(), nullptr), DWORD{ERROR_DEPENDENCY_ALREADY_EXISTS});
  SetLastError(kUntouched);
  EXPECT_EQ(RemoveClusterResourceDependencyEx(app.get(), disk.get(), why_.c_str()), kSuccess);
  expect_logged("RemoveClusterResourceDependencyEx");
  EXPECT_EQ(RemoveClusterResourceDependencyEx(app.get(), disk.get(), nullptr), DWORD{ERROR_DEPENDENCY_NOT_FOUND});
}

TEST_F(Reason, of_a_name) {
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
  cluster_ = create(request);
  const Group group = new_group("Web");
  const Network network(OpenClusterNetwork(cluster_.get(), wide("Cluster Network 1").c_str()));
  SetLastError(kUntouched);
  EXPECT_EQ(SetClusterGroupNameEx(group.get(), wide("Mail").c_str(), why_.c_str()), kSuccess);
  expect_logged("SetClusterGroupNameEx");
  EXPECT_NE(Group(OpenClusterGroup(cluster_.get(), wide("Mail").c_str())), nullptr);
  SetLastError(kUntouched);
  EXPECT_EQ(SetClusterNetworkNameEx(network.get(), wide("Backbone").c_str(), why_.c_str()), kSuccess);
  expect_logged("SetClusterNetworkNameEx");
  EXPECT_NE(Network(OpenClusterNetwork(cluster_.get(), wide("Backbone").c_str())), nullptr);
}

}  // namespace
}  // namespace clus::test
