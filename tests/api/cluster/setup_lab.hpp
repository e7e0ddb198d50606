#pragma once
// A state folder without a cluster, in which a test describes computers and stores faults before it calls setup.
#include <nlohmann/json.hpp>

#include "../control/control_fixture.hpp"
#include "clusapi/testing.h"

namespace clus::test {

using Json = nlohmann::json;
using Names = std::vector<std::string>;

class SetupLab : public ControlTest {
 protected:
  void TearDown() override {
    for (const char* name : {"CLUSAPI_STRICT", "CLUSAPI_INSTANT", "CLUSAPI_DOMAIN"}) set_variable(name, nullptr);
  }

  // Holds from the next call that no open handle precedes.
  static void set_env(const char* name, const std::string& value) { set_variable(name, &value); }

  // Returns the code of an operation of the test interface.
  static DWORD try_request(const char* operation, const Json& arguments, const char* cluster, Json& answer) {
    HCLUSTEST session = nullptr;
    EXPECT_EQ(ClusapiTestOpen(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session), kSuccess);
    const char* reply = nullptr;
    const DWORD code = ClusapiTestRequest(session, cluster, operation, arguments.dump().c_str(), &reply);
    if (reply) answer = Json::parse(reply);
    ClusapiTestClose(session);
    return code;
  }
  static Json request(const char* operation, const Json& arguments = Json::object(), const char* cluster = "C1") {
    Json answer;
    EXPECT_EQ(try_request(operation, arguments, cluster, answer), kSuccess) << operation << arguments << answer;
    return answer;
  }

  static void describe(const Names& computers, Json keys) {
    for (const std::string& name : computers) {
      keys["name"] = name;
      request("computer set", keys);
    }
  }
  // Returns the keys of a computer in 10.SUBNET.0.0/24. A host number of 0 leaves the gateway or the address out.
  static Json in_subnet(int subnet, int gateway = 1, int address = 0) {
    Json adapter = {{"subnet", host(subnet, 0) + "/24"}};
    if (gateway != 0) adapter["gateway"] = host(subnet, gateway);
    if (address != 0) adapter["address"] = host(subnet, address);
    return {{"adapters", {{"Ethernet", adapter}}}};
  }
  static std::string host(int subnet, int number) {
    return "10." + std::to_string(subnet) + ".0." + std::to_string(number);
  }
  static Json adapters_of(const std::string& computer) {
    return request("computer show", {{"name", computer}}).at("adapters");
  }

  static void fail_phase(const char* call, int phase, Json more = Json::object()) {
    more.update({{"call", call}, {"phase", phase}});
    more.emplace("times", 1);
    request("fault add", more);
  }

  // Returns the code of CreateCluster. The handle is in cluster_, and the reports are in reports_.
  DWORD form(const std::string& name, const Names& nodes, const Names& addresses = {"10.1.0.10"},
             CLUSTER_MGMT_POINT_TYPE point = CLUSTER_MGMT_POINT_TYPE_CNO) {
    std::vector<Address> entries;
    for (const std::string& each : addresses) entries.push_back({each, 24});
    Request wanted(name, nodes, entries);
    wanted.config.managementPointType = point;
    wanted.config.fEmptyCluster = nodes.empty();
    cluster_.reset();
    reports_ = {};
    cluster_ = create(wanted, &reports_);
    return cluster_ ? kSuccess : GetLastError();
  }
  DWORD join(const std::string& node) {
    reports_ = {};
    const Node added = add(cluster_, node, &reports_);
    return added ? kSuccess : GetLastError();
  }
  DWORD create_account(const std::string& name) {
    const Text text = wide(name);
    CREATE_CLUSTER_NAME_ACCOUNT account{};
    account.dwVersion = CLUSAPI_VERSION;
    account.lpszClusterName = text.c_str();
    account.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
    reports_ = {};
    return CreateClusterNameAccount(cluster_.get(), &account, Recorder::call, &reports_);
  }

  // Returns the ends of phases that have an error, as "204 Cluster IP Address 5057".
  Names errors() const {
    Names all;
    for (const Line& line : reports_.lines)
      if (line.type == ClusterSetupPhaseEnd && line.status != kSuccess)
        all.push_back(std::to_string(line.phase) + ' ' + line.object + ' ' + std::to_string(line.status));
    return all;
  }

  // Returns the advisories since the last time.
  static std::string advisories() { return request("warning list", {{"clear", true}}).at("advisories").dump(); }

  std::string full_name() const { return as_text(of_cluster(CLUSCTL_CLUSTER_GET_FQDN).bytes); }
  std::string address_of(const std::string& name) const {
    return as_text(value_in(of(resource(name.c_str()), CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES), "Address"));
  }
  static std::string as_text(const std::string& bytes) {
    Text text(bytes.size() / sizeof(WCHAR), 0);
    std::memcpy(text.data(), bytes.data(), text.size() * sizeof(WCHAR));
    return narrow(text.c_str());
  }

  Com com_;
  Recorder reports_;
};

inline bool has_text(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

}  // namespace clus::test
