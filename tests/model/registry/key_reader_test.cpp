// What one open key reads, and how little it reads for it.
#include "model/registry/key_reader.hpp"

#include <thread>

#include "model/cluster/members.hpp"
#include "../registry_fixture.hpp"

namespace clus::model::registry {
namespace {

using namespace test;

constexpr std::size_t kMany = 700;          // more than two pages

std::string numbered(const std::string& prefix, std::size_t i) {
  std::string digits = std::to_string(i);
  return prefix + std::string(4 - digits.size(), '0') + digits;
}

class KeyReaderTest : public RegistryTest {
 protected:
  Names many(const std::string& prefix) {
    Names all;
    for (std::size_t i = 0; i < kMany; ++i) all.push_back(numbered(prefix, i));
    return all;
  }
  Key with_many_values() {
    const Key key = made("A");
    std::vector<BatchCommand> commands;
    for (const auto& name : many("v")) commands.push_back(value_set(name, std::string(20, 'x')));
    EXPECT_EQ(commit(key, commands), Error::None);
    return key;
  }
  Key with_many_subkeys() {
    const Key key = made("A");
    std::vector<BatchCommand> commands;
    for (const auto& name : many("k")) commands.push_back(key_created(name));
    EXPECT_EQ(commit(key, commands), Error::None);
    return key;
  }
  // Reads of the store that `body` makes.
  template <class Body>
  unsigned reads(Body&& body) {
    const auto before = store_.reads_and_writes;
    body();
    return store_.reads_and_writes - before;
  }
};

TEST_F(KeyReaderTest, reads_the_store_again_only_when_it_has_moved) {
  const Key key = made("A");
  set(key, "v", "1");
  KeyReader reader(key);
  EXPECT_EQ(reads([&] { EXPECT_TRUE(reader.value(context_, "v")); }), 1u);
  EXPECT_EQ(reads([&] {
              for (int i = 0; i < 100; ++i) EXPECT_EQ((*reader.value(context_, "V"))->data, "1");
              EXPECT_EQ(reader.value(context_, "none").error(), Error::FileNotFound);
              EXPECT_TRUE(reader.value_at(context_, 0));
            }),
            0u);
  set(key, "v", "2");
  EXPECT_EQ(reads([&] { EXPECT_EQ((*reader.value(context_, "v"))->data, "2"); }), 1u);
}

TEST_F(KeyReaderTest, keeps_the_value_apart_that_was_asked_for_last) {
  const Key key = made("A");
  set(key, "v", std::string(3'000, 'x'));
  set(key, "w", "w");
  KeyReader reader(key);
  EXPECT_TRUE(reader.value(context_, "v"));
  EXPECT_EQ(reads([&] { for (int i = 0; i < 10; ++i) EXPECT_EQ((*reader.value(context_, "V"))->data.size(), 3'000u); }), 0u);
  EXPECT_EQ(reads([&] { EXPECT_EQ((*reader.value(context_, "w"))->data, "w"); }), 1u);
  EXPECT_EQ(reads([&] { EXPECT_EQ(reader.value(context_, "none").error(), Error::FileNotFound); }), 1u);
  set(key, "w", "changed");
  EXPECT_EQ((*reader.value(context_, "w"))->data, "changed");
  unset(key, "w");
  EXPECT_EQ(reader.value(context_, "w").error(), Error::FileNotFound);
}

TEST_F(KeyReaderTest, goes_through_many_values_in_order_page_by_page) {
  const Key key = with_many_values();
  KeyReader reader(key);
  EXPECT_EQ(reads([&] { EXPECT_EQ(values_of(reader), many("v")); }), 1 + kMany / 256 + 1);
  EXPECT_EQ(reader.value_at(context_, kMany).error(), Error::NoMoreItems);
  EXPECT_EQ(reader.value_at(context_, 0xFFFFFFFF).error(), Error::NoMoreItems);
  for (const std::size_t i : {kMany - 1, std::size_t{0}, std::size_t{300}, std::size_t{255}, std::size_t{256}})
    EXPECT_EQ(reader.value_at(context_, i)->name, numbered("v", i)) << i;
}

TEST_F(KeyReaderTest, goes_through_many_subkeys_in_order_page_by_page) {
  const Key key = with_many_subkeys();
  KeyReader reader(key);
  EXPECT_EQ(reads([&] { EXPECT_EQ(subkeys_of(reader), many("k")); }), 1 + kMany / 256 + 1);
  EXPECT_EQ(reader.subkey_at(context_, kMany).error(), Error::NoMoreItems);
  for (const std::size_t i : {kMany - 1, std::size_t{0}, std::size_t{300}, std::size_t{255}, std::size_t{256}})
    EXPECT_EQ(reader.subkey_at(context_, i)->name, numbered("k", i)) << i;
}

// Where nothing comes or goes, each is met once, whatever happens elsewhere.
TEST_F(KeyReaderTest, goes_on_where_it_was_while_others_change_other_keys) {
  const Key key = with_many_values(), other = made("B");
  KeyReader values(key), subkeys(root());
  const Names all = subkeys_of(subkeys);
  Names met;
  for (std::size_t i = 0; i < kMany; ++i) {
    met.push_back(values.value_at(context_, i)->name);
    if (i % 7 == 0) set(other, "n", std::to_string(i));
    EXPECT_EQ(subkeys.subkey_at(context_, i % all.size())->name, all[i % all.size()]);
  }
  EXPECT_EQ(met, many("v"));
}

TEST_F(KeyReaderTest, counts_again_when_values_come_and_go_in_between) {
  const Key key = with_many_values();
  KeyReader reader(key);
  EXPECT_EQ(reader.value_at(context_, 400)->name, "v0400");
  unset(key, "v0010");
  EXPECT_EQ(reader.value_at(context_, 400)->name, "v0401");
  set(key, "v0399x", "new");
  EXPECT_EQ(reader.value_at(context_, 400)->name, "v0400");
  set(key, "v0400", "changed");
  EXPECT_EQ(reader.value_at(context_, 400)->data, "changed");
  EXPECT_EQ(values_of(reader).size(), kMany);
}

TEST_F(KeyReaderTest, counts_again_when_subkeys_come_and_go_in_between) {
  const Key key = with_many_subkeys();
  KeyReader reader(key);
  EXPECT_EQ(reader.subkey_at(context_, 400)->name, "k0400");
  ASSERT_TRUE(remove(context_, key, "k0010"));
  EXPECT_EQ(reader.subkey_at(context_, 400)->name, "k0401");
  made("A\\k0399x");
  EXPECT_EQ(reader.subkey_at(context_, 400)->name, "k0400");
  EXPECT_EQ(commit(key, {key_deleted("k0000"), key_deleted("k0001")}), Error::None);
  EXPECT_EQ(reader.subkey_at(context_, 400)->name, "k0402");
}

TEST_F(KeyReaderTest, sees_the_time_of_a_subkey_move) {
  const Key key = made("A"), below = made("A\\B");
  KeyReader reader(key);
  EXPECT_EQ(reader.subkey_at(context_, 0)->written_ms, 5'000);
  clock_.now_ms = 6'000;
  set(below, "v", "1");
  EXPECT_EQ(reader.subkey_at(context_, 0)->written_ms, 6'000);
  clock_.now_ms = 7'000;
  set(below, "v", "2");
  EXPECT_EQ(reader.subkey_at(context_, 0)->written_ms, 7'000);
}

TEST_F(KeyReaderTest, sees_the_keys_of_objects_come_and_go) {
  KeyReader nodes(made("Nodes")), interfaces(made("NetworkInterfaces"));
  EXPECT_EQ(subkeys_of(nodes), (Names{"1", "2"}));
  EXPECT_EQ(subkeys_of(interfaces).size(), 2u);
  ASSERT_EQ(*add_member(context_, id(), "attempt", "N3"), 3u);
  EXPECT_EQ(subkeys_of(nodes), (Names{"1", "2", "3"}));
  EXPECT_EQ(subkeys_of(interfaces).size(), 3u);
  ASSERT_TRUE(undo_add(context_, id(), "attempt"));
  EXPECT_EQ(subkeys_of(nodes), (Names{"1", "2"}));
  EXPECT_EQ(subkeys_of(interfaces).size(), 2u);
}

TEST_F(KeyReaderTest, sums_up_what_is_in_the_key_itself) {
  const Key key = with_many_values();
  set(key, "longest name", std::string(5'000, 'x'));
  clock_.now_ms = 9'000;
  set(key, "\U0001F600", "x");
  for (const char* path : {"A\\B", "A\\longest subkey", "A\\B\\not counted at all", "A\\\U0001F600"}) made(path);
  set(made("A\\B"), "a value that is not counted", std::string(9'000, 'x'));
  const auto summary = KeyReader(key).summary(context_);
  ASSERT_TRUE(summary);
  EXPECT_EQ(summary->values, kMany + 2);
  EXPECT_EQ(summary->longest_value_name, 12u);
  EXPECT_EQ(summary->largest_value, 5'000u);
  EXPECT_EQ(summary->subkeys, 3u);
  EXPECT_EQ(summary->longest_subkey, 14u);
  EXPECT_EQ(summary->written_ms, 9'000);
}

TEST_F(KeyReaderTest, sums_up_names_in_characters) {
  const Key key = made("A");
  set(key, "\U0001F600", "");
  made("A\\\u00e4\U0001F600");
  const auto summary = KeyReader(key).summary(context_);
  EXPECT_EQ(summary->longest_value_name, 2u);
  EXPECT_EQ(summary->longest_subkey, 3u);
  EXPECT_EQ(summary->largest_value, 0u);
}

TEST_F(KeyReaderTest, says_when_the_store_is_damaged) {
  const Key key = made("A");
  set(key, "v", std::string(3'000, 'x'));
  ASSERT_TRUE(inner().txn({.then = {store::Put{keys::reg_value(id(), "A", "v"), "damaged"}}}));
  KeyReader reader(key);
  EXPECT_EQ(reader.value(context_, "v").error(), Error::DatabaseCorrupt);
  EXPECT_EQ(reader.value_at(context_, 0).error(), Error::DatabaseCorrupt);
  EXPECT_EQ(reader.summary(context_).error(), Error::DatabaseCorrupt);
  ASSERT_TRUE(inner().txn({.then = {store::Put{keys::reg(id(), "A"), "damaged"}}}));
  EXPECT_EQ(reader.value(context_, "v").error(), Error::DatabaseCorrupt);
  EXPECT_EQ(set(key, "v", "1"), Error::DatabaseCorrupt);
}

TEST_F(KeyReaderTest, says_when_the_store_cannot_be_read) {
  const Key key = made("A");
  KeyReader reader(key);
  store_.busy_reads = 1;
  EXPECT_EQ(reader.value(context_, "v").error(), Error::Busy);
  EXPECT_EQ(reader.value(context_, "v").error(), Error::FileNotFound);
}

TEST_F(KeyReaderTest, may_be_used_by_several_threads) {
  const Key key = with_many_values();
  KeyReader reader(key);
  const Context context{inner(), random_, clock_};
  std::vector<std::thread> threads;
  std::atomic<bool> wrong{false};
  for (std::size_t t = 0; t < 3; ++t) {
    threads.emplace_back([&, t] {
      for (std::size_t i = 0; i < 300; ++i) {
        const std::size_t at = (i * 37 + t * 101) % kMany;
        const auto named = reader.value(context, numbered("v", at));
        const auto numbered_value = reader.value_at(context, at);
        if (!named || !numbered_value || numbered_value->name != numbered("v", at)) wrong = true;
      }
    });
  }
  for (int i = 0; i < 50; ++i) EXPECT_TRUE(set_value(context, key, "v0003", kBinary, std::to_string(i)));
  for (auto& thread : threads) thread.join();
  EXPECT_FALSE(wrong);
}

}  // namespace
}  // namespace clus::model::registry
