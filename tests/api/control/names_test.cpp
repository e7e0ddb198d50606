// Control codes of names, addresses and paths, where there is neither a directory nor a name server.
#include "control_fixture.hpp"

namespace clus::test {
namespace {

class NameControls : public ControlTest {
 protected:
  void SetUp() override {
    Request request("C1", {"N1", "N2"}, {{"10.0.0.10", 24}, {"10.0.1.0", 24}});      // the second one is leased
    cluster_ = create(request);
    name_ = resource("Cluster Name");
    web_ = new_group("Web");
    app_ = new_resource(web_, "App");
    other_ = new_resource(web_, "Other Name", "Network Name");
    ASSERT_EQ(set(other_, {text("Name", "WEB")}), kSuccess);
  }
  static DWORD set(const Resource& resource, const std::vector<model::ListedProperty>& properties) {
    return of(resource, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, list(properties)).error;
  }
  // So that the name takes effect that was stored.
  void restart_name() const {
    ASSERT_EQ(OfflineClusterResource(name_.get()), kSuccess);
    ASSERT_EQ(OnlineClusterResource(name_.get()), kSuccess);
  }

  Group web_;
  Resource name_, app_, other_;
};

TEST_F(NameControls, tell_the_name_of_a_network_name) {
  EXPECT_EQ(of(name_, CLUSCTL_RESOURCE_GET_NETWORK_NAME).bytes, text("C1"));
  EXPECT_EQ(of(other_, CLUSCTL_RESOURCE_GET_NETWORK_NAME).bytes, text("WEB"));
  EXPECT_EQ(of(app_, CLUSCTL_RESOURCE_GET_NETWORK_NAME).error, kNoFunction) << "what it depends on is GetClusterResourceNetworkName's";
}

TEST_F(NameControls, tell_the_dns_name_that_follows_the_clusters_name) {
  ASSERT_EQ(SetClusterName(cluster_.get(), wide("C9").c_str()), DWORD{ERROR_RESOURCE_PROPERTIES_STORED});
  EXPECT_EQ(of(name_, CLUSCTL_RESOURCE_GET_DNS_NAME).bytes, text("C1")) << "until the name takes effect";
  restart_name();
  EXPECT_EQ(of(name_, CLUSCTL_RESOURCE_GET_DNS_NAME).bytes, text("C9"));
  ASSERT_EQ(set(name_, {text("Name", "C8"), text("DnsName", "public")}), DWORD{ERROR_RESOURCE_PROPERTIES_STORED});
  restart_name();
  EXPECT_EQ(name_of(cluster_), "C8");
  EXPECT_EQ(of(name_, CLUSCTL_RESOURCE_GET_DNS_NAME).bytes, text("public")) << "somebody has chosen it";
}

TEST_F(NameControls, are_honest_about_the_directory) {
  EXPECT_EQ(of(name_, CLUSCTL_RESOURCE_NETNAME_GET_VIRTUAL_SERVER_TOKEN).error, DWORD{ERROR_NO_SUCH_DOMAIN});
  EXPECT_EQ(of(name_, CLUSCTL_RESOURCE_NETNAME_REGISTER_DNS_RECORDS).error, DWORD{DNS_ERROR_NO_DNS_SERVERS});
  EXPECT_EQ(of(app_, CLUSCTL_RESOURCE_GET_DNS_NAME).error, kNoFunction);
  EXPECT_EQ(of(app_, CLUSCTL_RESOURCE_NETNAME_REPAIR_VCO).error, kNoFunction);
  EXPECT_EQ(of(app_, CLUSCTL_RESOURCE_GET_LOADBAL_PROCESS_LIST).bytes, "");
}

TEST_F(NameControls, let_the_clusters_name_alone_manage_accounts) {
  const DWORD reset = CLUSCTL_RESOURCE_NETNAME_RESET_VCO, validate = CLUSCTL_RESOURCE_NETNAME_VALIDATE_VCO;
  EXPECT_EQ(of(name_, reset, text("WEB")).error, DWORD{ERROR_NO_SUCH_DOMAIN});
  EXPECT_EQ(of(name_, validate, text("WEB")).error, DWORD{ERROR_NO_SUCH_DOMAIN});
  EXPECT_EQ(of(other_, reset, text("WEB")).error, DWORD{ERROR_CLUSTER_INVALID_REQUEST});
  EXPECT_EQ(of(other_, validate, text("WEB")).error, kWrong);
  EXPECT_EQ(of(name_, reset, text("c1")).error, DWORD{ERROR_ACCESS_DENIED}) << "not its own";
  EXPECT_EQ(of(app_, reset, text("WEB")).error, kNoFunction);
}

TEST_F(NameControls, say_whether_a_name_is_free) {
  const auto check = [&](const char* name) { return of_type("Network Name", CLUSCTL_RESOURCE_TYPE_NETNAME_VALIDATE_NETNAME, text(name)).error; };
  EXPECT_EQ(check("MAIL"), kSuccess);
  EXPECT_EQ(check("c1"), DWORD{ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME});
  EXPECT_EQ(check("N1"), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  EXPECT_EQ(check("web"), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  ASSERT_EQ(set(other_, {text("Name", ""), text("DnsName", "shop")}), kSuccess);
  EXPECT_EQ(check("SHOP"), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  EXPECT_EQ(check("a b"), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(of_type("IP Address", CLUSCTL_RESOURCE_TYPE_NETNAME_VALIDATE_NETNAME, text("MAIL")).error, kNoFunction);
}

TEST_F(NameControls, renew_and_release_what_is_leased) {
  const Resource fixed = resource("Cluster IP Address"), leased = resource("Cluster IP Address 10.0.1.0");
  for (const DWORD code : {CLUSCTL_RESOURCE_IPADDRESS_RENEW_LEASE, CLUSCTL_RESOURCE_IPADDRESS_RELEASE_LEASE}) {
    EXPECT_EQ(of(leased, code).error, kSuccess);
    EXPECT_EQ(of(fixed, code).error, DWORD{ERROR_INVALID_STATE}) << "there is no lease";
    EXPECT_EQ(of(name_, code).error, kNoFunction);
  }
}

TEST_F(NameControls, a_renewal_dates_the_lease_and_a_release_frees_an_offline_address) {
  const Resource leased = resource("Cluster IP Address 10.0.1.0");
  const auto read = [&](const char* name) { return value_in(of(leased, CLUSCTL_RESOURCE_GET_RO_PRIVATE_PROPERTIES), name); };
  const auto time = [&](const char* name) { return as<std::uint64_t>(read(name)); };
  constexpr std::uint64_t kYear2020 = 132'223'104'000'000'000, kDay = 864'000'000'000;
  const std::string address = read("DhcpAddress");
  ASSERT_NE(address, text("0.0.0.0"));
  ASSERT_EQ(of(leased, CLUSCTL_RESOURCE_IPADDRESS_RENEW_LEASE).error, kSuccess);
  EXPECT_GT(time("LeaseObtainedTime"), kYear2020);
  EXPECT_EQ(time("LeaseExpiresTime") - time("LeaseObtainedTime"), 8 * kDay);
  ASSERT_EQ(of(leased, CLUSCTL_RESOURCE_IPADDRESS_RELEASE_LEASE).error, kSuccess);
  EXPECT_EQ(read("DhcpAddress"), address) << "it is online";

  ASSERT_EQ(OfflineClusterResource(leased.get()), kSuccess);
  ASSERT_EQ(of(leased, CLUSCTL_RESOURCE_IPADDRESS_RELEASE_LEASE).error, kSuccess);
  EXPECT_EQ(read("DhcpAddress"), text("0.0.0.0"));
  EXPECT_EQ(time("LeaseExpiresTime"), 0U);
  ASSERT_EQ(OnlineClusterResource(leased.get()), kSuccess);
  EXPECT_NE(read("DhcpAddress"), text("0.0.0.0"));
}

TEST_F(NameControls, say_whether_a_path_is_one) {
  const auto check = [&](const char* type, const char* path) { return of_type(type, CLUSCTL_RESOURCE_TYPE_GEN_APP_VALIDATE_PATH, text(path)).error; };
  EXPECT_EQ(check("Generic Application", "C:\\app\\run.exe"), kSuccess);
  EXPECT_EQ(check("Generic Script", "\\\\?\\C:\\run.vbs"), kSuccess);
  EXPECT_EQ(check("Generic Script", "C:\\*.vbs"), DWORD{ERROR_BAD_PATHNAME});
  EXPECT_EQ(check("Generic Service", "C:\\run.exe"), kNoFunction);
  const DWORD directory = CLUSCTL_RESOURCE_TYPE_GEN_APP_VALIDATE_DIRECTORY;
  EXPECT_EQ(of_type("Generic Application", directory, text("C:\\app")).error, kSuccess);
  EXPECT_EQ(of_type("Generic Application", directory, text("C:\\a|b")).error, DWORD{ERROR_BAD_PATHNAME});
  EXPECT_EQ(of_type("Generic Script", directory, text("C:\\app")).error, kNoFunction);
}

TEST_F(NameControls, say_whether_a_share_can_be_a_witness) {
  const auto check = [&](const std::string& input) { return of_type("File Share Witness", CLUSCTL_RESOURCE_TYPE_WITNESS_VALIDATE_PATH, input).error; };
  const auto share = [&](const char* path) { return check(list({text("SharePath", path)})); };
  EXPECT_EQ(share("\\\\files\\witness"), kSuccess);
  EXPECT_EQ(share("\\\\n1\\witness"), DWORD{ERROR_FILE_SHARE_RESOURCE_CONFLICT}) << "it would be gone with the node";
  for (const char* path : {"C:\\witness", "\\\\files", "\\\\files\\", "\\\\\\witness", "\\\\files\\\\witness"})
    EXPECT_EQ(share(path), DWORD{ERROR_BAD_PATHNAME}) << path;
  EXPECT_EQ(check(list({text("Path", "\\\\files\\witness")})), kWrong);
  EXPECT_EQ(check(text("\\\\files\\witness")), DWORD{ERROR_INSUFFICIENT_BUFFER}) << "no property list";
}

}  // namespace
}  // namespace clus::test
