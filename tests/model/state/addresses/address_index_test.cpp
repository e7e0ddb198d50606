#include "model/state/addresses/address_index.hpp"

#include <algorithm>
#include <set>

#include "../../registry_fixture.hpp"

namespace clus::model {
namespace {

// A cluster with the nodes N1 and N2 and the address 10.0.0.10.
class AddressIndex : public test::RegistryTest {
 protected:
  using Lines = std::set<std::string>;  // "10.0.0.10 <cluster> <node or resource>"

  static void add_to(Lines& lines, const AddressHolders& holders) {
    for (const auto& [address, all] : holders)
      for (const AddressHolder& holder : all)
        lines.insert(ip_text(address) + ' ' + holder.cluster_id + ' ' + holder.node + holder.resource_id);
  }

  // What the index says of the addresses that these tests give.
  Lines indexed() {
    Lines lines;
    EXPECT_TRUE(run(context_, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
      EXPECT_TRUE(has_address_index(tx));
      for (const char* block : {"10.0.0.0", "10.0.7.0", "192.0.2.0"}) add_to(lines, read_holders(tx, *parse_ip(block)));
      return {};
    }));
    return lines;
  }

  bool is_kept() {
    bool kept = false;
    EXPECT_TRUE(run(context_, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
      kept = has_address_index(tx);
      return {};
    }));
    return kept;
  }

  // Makes a cluster in the network, and returns the address of its node.
  std::string next_address(const std::string& name, const std::string& network, std::uint32_t prefix) {
    Plan plan = plan_of(name, {name});
    plan.networks.front().address = network;
    plan.networks.front().prefix = prefix;
    return make(plan).given.interfaces.at(0);
  }

  Plan make_large(const std::string& network, std::uint32_t prefix, int count) {
    std::vector<std::string> nodes;
    for (int i = 0; i < count; ++i) nodes.push_back("M" + std::to_string(i));
    Plan plan = plan_of("LARGE", nodes);
    plan.networks.front().address = network;
    plan.networks.front().prefix = prefix;
    return make(plan);
  }

  void evict_holder(const Plan& large, const std::string& address) {
    const auto at = std::find(large.given.interfaces.begin(), large.given.interfaces.end(), address);
    ASSERT_NE(at, large.given.interfaces.end());
    const auto number = static_cast<std::uint32_t>(at - large.given.interfaces.begin()) + 1;
    ASSERT_TRUE(remove_member(context_, large.cluster_id, number));
    ASSERT_TRUE(release_host(context_, "M" + std::to_string(number - 1), {}));
  }

  void say_full(const std::string& block) {
    EXPECT_TRUE(run(context_, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
      set_full(tx, *parse_ip(block));
      return {};
    }));
  }
  std::vector<bool> full_blocks(const std::vector<std::string>& blocks) {
    std::vector<bool> full;
    EXPECT_TRUE(run(context_, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
      full.clear();
      for (const std::string& block : blocks) full.push_back(is_full(tx, *parse_ip(block)));
      return {};
    }));
    return full;
  }

  std::size_t rows_answered() const { return store_.rows_read + store_.rows_in_transactions; }

  // What it repeats.
  Lines stored() {
    Lines lines;
    EXPECT_TRUE(run(context_, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
      add_to(lines, read_all_holders(tx));
      return {};
    }));
    return lines;
  }

  std::size_t count_rows() {
    std::size_t count = 0;
    for (const auto& [key, row] : everything()) count += key.starts_with(keys::kAddresses) ? 1 : 0;
    return count;
  }

  // As a version does that does not know of the index.
  void write_as_old_version() { EXPECT_TRUE(inner().txn({{}, {store::Put{std::string(keys::kSeq), "old"}}, {}})); }

  std::string address_id() const { return plan_.address_ids.at(0); }
  Error set_address(const std::string& address) {
    Record properties;
    properties.set_text("Address", address);
    return set(made("Resources\\" + address_id() + "\\Parameters"), "Address", properties.values.front().data,
               ValueType::Text);
  }
};

TEST_F(AddressIndex, has_the_addresses_of_a_new_cluster) {
  EXPECT_EQ(indexed().size(), 3U);
  EXPECT_EQ(indexed(), stored());
  make(plan_of("TWO", {"N3"}));
  EXPECT_EQ(indexed().size(), 4U);
  EXPECT_EQ(indexed(), stored());
}

TEST_F(AddressIndex, follows_nodes_that_come_and_go) {
  const auto number = add_member(context_, id(), "A", "N3");
  ASSERT_TRUE(number);
  ASSERT_TRUE(member_up(context_, id(), "A", *number));
  EXPECT_EQ(indexed().size(), 4U);
  EXPECT_EQ(indexed(), stored());
  ASSERT_TRUE(evict_member(context_, id(), 1));
  EXPECT_EQ(indexed().size(), 3U);
  EXPECT_EQ(indexed(), stored());
}

TEST_F(AddressIndex, follows_the_property_of_a_resource) {
  const auto before = indexed();
  ASSERT_EQ(set_address("10.0.7.1"), Error::None);
  EXPECT_NE(indexed(), before);
  EXPECT_EQ(indexed(), stored());
  ASSERT_EQ(unset(made("Resources\\" + address_id() + "\\Parameters"), "Address"), Error::None);
  EXPECT_EQ(indexed().size(), 3U) << "the nodes' addresses, and the one that the resource is online with";
  EXPECT_EQ(indexed(), stored());
}

TEST_F(AddressIndex, is_empty_when_the_last_cluster_is_gone) {
  ASSERT_TRUE(condemn(context_, id(), "A"));
  ASSERT_TRUE(forget_condemned(context_, id(), "A"));
  EXPECT_EQ(count_rows(), 0U);
}

TEST_F(AddressIndex, is_made_anew_after_a_version_that_does_not_keep_it) {
  const auto before = indexed();
  write_as_old_version();
  EXPECT_FALSE(is_kept());
  make(plan_of("TWO", {"N3"}));
  EXPECT_EQ(indexed().size(), before.size() + 1);
  EXPECT_EQ(indexed(), stored());
}

TEST_F(AddressIndex, is_not_made_while_addresses_of_a_create_stand_nowhere_else) {
  Plan two = plan_of("TWO", {"N3"}, {test::v4("10.0.0.20", "10.0.0.0")});
  auto reservation = reserve(context_, two);
  ASSERT_TRUE(reservation);
  two.given = std::move(reservation->given);
  write_as_old_version();
  make(plan_of("THREE", {"N4"}));
  EXPECT_FALSE(is_kept());
  ASSERT_TRUE(form(context_, two, all_up(two)));
  make(plan_of("FOUR", {"N5"}));
  EXPECT_FALSE(is_kept());
  ASSERT_TRUE(complete(context_, two, all_up(two)));
  make(plan_of("FIVE", {"N6"}));
  EXPECT_TRUE(indexed().contains("10.0.0.20 " + two.cluster_id + ' ' + two.address_ids.at(0)));
  EXPECT_EQ(indexed(), stored());
}

// The nodes have 10.1.255.254 to 10.1.253.255: all of 10.1.254.0 to 10.1.254.255 are taken.
TEST_F(AddressIndex, passes_over_full_blocks_until_an_address_there_is_free_again) {
  const Plan large = make_large("10.1.0.0", 16, 512);
  EXPECT_EQ(next_address("A", "10.1.0.0", 16), "10.1.253.254");
  EXPECT_EQ(full_blocks({"10.1.255.0", "10.1.254.0", "10.1.253.0"}), (std::vector{false, true, false}));
  say_full("10.1.253.0");
  EXPECT_EQ(next_address("B", "10.1.0.0", 16), "10.1.252.255") << "what is said to be full is not read";
  evict_holder(large, "10.1.254.7");
  EXPECT_EQ(next_address("C", "10.1.0.0", 16), "10.1.254.7");
}

// 10.2.0.1 to 10.2.3.254 are all there are.
TEST_F(AddressIndex, finds_the_last_free_address_in_a_block_that_is_wrongly_said_to_be_full) {
  const Plan large = make_large("10.2.0.0", 22, 1'022);
  evict_holder(large, "10.2.2.7");
  say_full("10.2.2.0");
  EXPECT_EQ(next_address("A", "10.2.0.0", 22), "10.2.2.7");
  EXPECT_EQ(next_address("B", "10.2.0.0", 22), "") << "the network has none left";
}

TEST_F(AddressIndex, makes_what_a_create_reads_independent_of_other_clusters) {
  const auto rows_of_create = [&](int i) {
    const std::string number = std::to_string(i);
    const std::size_t before = rows_answered();
    make(plan_of("C" + number, {"M" + number}));
    return rows_answered() - before;
  };
  rows_of_create(10);
  const std::size_t few = rows_of_create(11);
  for (int i = 12; i < 60; ++i) rows_of_create(i);
  EXPECT_LE(rows_of_create(60), few + 60) << "a row for each address in the block";
}

}  // namespace
}  // namespace clus::model
