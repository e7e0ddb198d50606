#include "model/state/addresses/address_resources.hpp"

#include "../../networked.hpp"

namespace clus::model::test {
namespace {

class AddressResource : public Networked {
 protected:
  // "87: It has no ..."
  std::string objection_to(const std::string& resource_id) {
    Rejection found;
    EXPECT_TRUE(inspect(context_, {std::string(keys::kSeq), keys::seq(id_)}, [&](Transaction& tx) {
      found = AddressResources(tx, id_).objection(resource_id);
      return Status();
    }));
    return std::to_string(to_win32(found.status)) + ": " + found.why;
  }
  void write_parameter(const std::string& resource_id, const char* name, const std::string& text) {
    EXPECT_TRUE(run(context_, {keys::seq(id_)}, [&](Transaction& tx) {
      Record parameters = *tx.read(keys::reg_parameters(id_, resource_id));
      parameters.set_text(name, text);
      tx.write(keys::reg_parameters(id_, resource_id), parameters);
      return Status();
    }));
  }
};

TEST_F(AddressResource, says_what_it_lacks) {
  set_up(plan_with({"N1"}, 1));
  EXPECT_EQ(objection_to(add_address(web_, "Whole", "10.0.1.20")), "0: ");
  EXPECT_EQ(objection_to(add_address(web_, "A", "10.9.9.21", "")),
            "5045: It has no Network. Set this private property to the name of a network of the cluster.");
  EXPECT_EQ(objection_to(add_address(web_, "B", "")), "87: It has no valid Address. Set this private property.");
  EXPECT_EQ(objection_to(add_address(web_, "C", "10.0.1.23", "Cluster Network 1", "")),
            "87: It has no valid SubnetMask. Set this private property.");
}

TEST_F(AddressResource, says_what_is_wrong_with_its_network) {
  set_up(plan_of("C1", {"N1"}));
  const std::string ip = add_address(web_, "IP", "10.9.9.9");
  EXPECT_EQ(
      objection_to(ip),
      "87: Its Address 10.9.9.9 is not a host address of its network \"Cluster Network 1\". Change one of the two.");
  write_parameter(ip, "Network", "Storage");
  EXPECT_EQ(objection_to(ip),
            "5045: Its Network \"Storage\" does not exist. Set this private property to the name of a network of the "
            "cluster.");
  set_role(0, 1);
  write_parameter(ip, "Network", "Cluster Network 1");
  EXPECT_EQ(objection_to(ip),
            "5045: Its network \"Cluster Network 1\" does not allow client access. Set the Role of the network to 3.");
}

TEST_F(AddressResource, says_who_has_its_address) {
  set_up(plan_with({"N1"}, 1));
  const std::string ip = add_address(web_, "IP", "10.0.1.20");
  write_parameter(ip, "Address", "10.0.1.10");
  EXPECT_EQ(objection_to(ip),
            "5057: Its Address 10.0.1.10 is in use by resource \"Cluster IP Address\" of cluster C1. Choose another "
            "one.");
  write_parameter(ip, "Address", "10.0.1.254");
  EXPECT_EQ(objection_to(ip), "5057: Its Address 10.0.1.254 is in use by node N1 of cluster C1. Choose another one.");
}

// The parameter says whether the two are in one group.
class AddressRivals : public AddressResource, public testing::WithParamInterface<bool> {
 protected:
  // Starts two resources in one moment, and returns the one that is not online in the end.
  failover::Resource loser_of_two(const std::string& address) {
    const std::string other = GetParam() ? web_ : *create_group(context_, id_, "Other", 9'999, 1);
    const std::string first = add_address(web_, "First", address), second = add_address(other, "Second", address);
    (void)online_group(slow(), id_, web_, {});
    if (other != web_) (void)online_group(slow(), id_, other, {});
    pass(10'000);
    EXPECT_EQ(resource(first).state, ResourceState::Online);
    EXPECT_EQ(resource(second).state, ResourceState::Failed);
    EXPECT_EQ(resource(second).status, Error::AddressInUse);
    return resource(second);
  }
};

TEST_P(AddressRivals, of_two_with_one_address_only_the_first_comes_online) {
  set_up(plan_with({"N1"}, 1));
  EXPECT_EQ(loser_of_two("10.0.1.20").last_failure.why,
            "Its Address 10.0.1.20 is in use by resource \"First\" of cluster C1. Choose another one.");
}

// Of the six hosts of the network, the nodes have four and the cluster has one.
TEST_P(AddressRivals, the_last_address_of_a_pool_is_leased_once) {
  set_up(plan_of("C1", {"N1", "N2", "N3", "N4"}, {{"10.0.1.1", "10.0.1.0", 29, false, false}}));
  EXPECT_EQ(loser_of_two("DHCP").last_failure.why, "Its network \"Cluster Network 1\" has no address left to lease.");
}

INSTANTIATE_TEST_SUITE_P(in_one_group, AddressRivals, testing::Bool());

}  // namespace
}  // namespace clus::model::test
