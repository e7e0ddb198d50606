// What is answered from the memo is what the rows say, whoever has changed them.
#include "model/state/row_index.hpp"

#include <mutex>
#include <random>
#include <thread>

#include "../fixture.hpp"
#include "model/groups/affinity.hpp"
#include "model/groups/group_dependencies.hpp"
#include "model/groups/group_sets.hpp"
#include "model/groups/groups.hpp"
#include "model/hosting/hosting.hpp"
#include "model/registry/registry.hpp"
#include "model/resources/dependencies.hpp"
#include "model/resources/resources.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/dependencies/resource_dependents.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/memo.hpp"

namespace clus::model::test {
namespace {

// `context_` has no memo, as a released library or another program.
class WithMemo : public ModelTest {
 protected:
  using Texts = std::vector<std::string>;
  static constexpr std::size_t kMany = kManyRows + 8;

  void within(Context context, const std::function<void(Transaction&)>& body, Error outcome = Error::None) {
    const Status done = run(context, {keys::seq(id_)}, [&](Transaction& tx) -> Status { return body(tx), outcome; });
    EXPECT_EQ(done.error(), outcome);
  }
  std::size_t rows_read_by(const std::function<void()>& step) {
    const std::size_t before = store_.rows_read + store_.rows_in_transactions;
    step();
    return store_.rows_read + store_.rows_in_transactions - before;
  }
  void set_by_registry(const std::string& path, const Record& values) {
    const auto key = registry::open(context_, *registry::open_root(context_, id_), path);
    ASSERT_EQ(key.error(), Error::None) << path;
    for (const Value& value : values.values)
      EXPECT_EQ(
          registry::set_value(context_, *key, value.name, static_cast<std::uint32_t>(value.type), value.data).error(),
          Error::None);
  }
  void set_list(const std::string& path, const char* name, const Texts& texts) {
    Record values;
    values.set_list(name, texts);
    set_by_registry(path, values);
  }
  std::string resource(const std::string& in, const char* type = "Generic Application") {
    return *create_resource(context_, id_, in, "R" + std::to_string(++count_), type, false);
  }
  std::string group() { return *create_group(context_, id_, "G" + std::to_string(++count_), 9999, 1); }

  const std::string id_ = make(plan_of("C", {"N1", "N2", "N3"})).cluster_id;
  Memo memo_;
  const Context remembering_{store_, random_, clock_, nullptr, nullptr, false, &memo_};
  int count_ = 0;
};

// ---- the index ------------------------------------------------------------------------------------------------------

class IndexedRows : public WithMemo {
 protected:
  IndexedRows() {
    within(context_, [&](Transaction& tx) {
      for (std::size_t i = 0; i < kMany; ++i) put(tx, std::to_string(i), {i == 7 ? "odd" : "usual"});
    });
    within(remembering_, [&](Transaction& tx) { index(tx).list(); });
  }

  RowIndex index(Transaction& tx) const {
    return {tx, id_, prefix_, [](const Record& row) { return row.list("Terms"); }};
  }
  void put(Transaction& tx, const std::string& name, const Texts& terms) const {
    Record row;
    row.set_list("Terms", terms);
    tx.write(prefix_ + name, row);
  }
  std::string odd(Transaction& tx) const {
    const auto keys = index(tx).keys_with("odd");
    std::string names;
    for (const std::string& key : keys.value_or(Texts())) names += key.substr(prefix_.size()) + ' ';
    return keys ? names : "unknown";
  }
  std::string odd() {
    std::string names;
    within(remembering_, [&](Transaction& tx) { names = odd(tx); });
    return names;
  }

  const std::string prefix_ = keys::all_of_cluster(id_) + "rows/";
};

TEST_F(IndexedRows, follow_what_others_write_and_erase) {
  EXPECT_EQ(odd(), "7 ");
  within(context_, [&](Transaction& tx) { put(tx, "3", {"odd", "odd"}), put(tx, "new", {"odd"}); });
  make(plan_of("Other", {"M1"}));
  within(context_, [&](Transaction& tx) { tx.erase(prefix_ + "7"); });
  EXPECT_EQ(odd(), "3 new ");
  within(context_, [&](Transaction& tx) { tx.erase_all(prefix_ + "3"); });
  EXPECT_EQ(odd(), "new ");
}

TEST_F(IndexedRows, include_what_a_transaction_has_written_for_that_one_alone) {
  const auto change = [&](Transaction& tx) {
    put(tx, "3", {"odd", "odd"});
    put(tx, "4", {"usual"});
    tx.erase(prefix_ + "7");
    EXPECT_EQ(odd(tx), "3 ");
    EXPECT_EQ(index(tx).counts(), (std::map<std::string, std::size_t>{{"odd", 1}, {"usual", kMany - 2}}));
    index(tx).list();
    tx.erase_all(prefix_ + "3");
    EXPECT_EQ(odd(tx), "unknown");
  };
  within(remembering_, change, Error::InvalidState);
  EXPECT_EQ(odd(), "7 ");
}

TEST_F(IndexedRows, are_unknown_where_the_log_does_not_lead_to_the_present) {
  const std::function<void()> breaks[] = {
      [&] { ASSERT_TRUE(store_.compact(store_.range({prefix_}, 0)->revision)); },
      [&] { memo_.indexes.at(prefix_).commit.signature = "of a store that was replaced"; },
      [&] { memo_.indexes.at(prefix_).commit.revision += 100; }, [&] { store_.busy_reads = 1; }};
  for (const auto& each : breaks) {
    for (const char* name : {"1", "2"}) within(context_, [&](Transaction& tx) { put(tx, name, {"usual"}); });
    each();
    EXPECT_EQ(odd(), "unknown");
    within(remembering_, [&](Transaction& tx) { index(tx).list(); });
    EXPECT_EQ(odd(), "7 ");
  }
}

TEST_F(IndexedRows, do_not_hide_a_damaged_row) {
  within(context_, [&](Transaction& tx) { tx.write_bytes(prefix_ + "3", "damaged"); });
  for (int i = 0; i < 2; ++i) {
    const Status read = inspect(remembering_, {keys::seq(id_)}, [&](Transaction& tx) -> Status {
      return index(tx).keys_with("odd", 2 * kMany), Status();
    });
    EXPECT_EQ(read.error(), Error::DatabaseCorrupt);
  }
}

TEST_F(IndexedRows, are_unknown_outside_the_scope_and_while_another_thread_has_the_memo) {
  (void)inspect(remembering_, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
    EXPECT_EQ(odd(tx), "unknown");
    return {};
  });
  const std::lock_guard lock(memo_.mutex);
  std::thread([&] { EXPECT_EQ(odd(), "unknown"); }).join();
}

TEST_F(IndexedRows, are_not_read_for_a_caller_who_has_a_shorter_way) {
  within(context_, [&](Transaction& tx) {
    EXPECT_EQ(index(tx).keys_with("odd", kMany - 1), std::nullopt);
    EXPECT_EQ(index(tx).keys_with("odd", kMany), Texts{prefix_ + "7"});
  });
}

// ---- groups, sets and rules -----------------------------------------------------------------------------------------

class AmongManySets : public WithMemo {
 protected:
  AmongManySets() {
    for (std::size_t i = 0; i < kMany; ++i) {
      const std::string name = "S" + std::to_string(i);
      resource(groups_.emplace_back(group()));
      sets_.push_back(*create_group_set(context_, id_, name));
      EXPECT_TRUE(create_affinity_rule(context_, id_, name, failover::RuleType::SameNode));
      rules_.push_back(*find_affinity_rule(context_, id_, name));
    }
  }

  // All that the indexes are asked about a group.
  std::string answers(Context context, const std::string& group) {
    std::string text;
    const auto add = [&](const Texts& ids) {
      for (const std::string& id : ids) text += id + ' ';
      text += '\n';
    };
    within(context, [&](Transaction& tx) {
      GroupGraph graph(tx, id_);
      const GroupSet* const set = graph.set_of(group);
      add({set ? set->id : "", graph.is_in_circle(group) ? "circle" : "", graph.set(group) ? "set" : ""});
      add(graph.providers(group));
      add(graph.dependents(group));
      Affinities affinities(tx, id_);
      add(affinities.related_to(group));
      for (const auto& rule : affinities.of(group).rules) add({std::to_string(rule.hosts.size())});
      for (const auto& [key, rule] : rules_naming(tx, id_, group)) add({key});
      for (const auto& [node, load] : count_groups_of_nodes(tx, id_)) add({std::to_string(node), std::to_string(load)});
      Texts not_online = groups_;
      std::erase_if(not_online, [&](const std::string& id) {
        const auto row = tx.read(keys::run_group(id_, id));
        return !row || row->big(value::kOnlineSince) != 0;
      });
      EXPECT_EQ(without_most_online(tx, id_, groups_), not_online);
    });
    return text;
  }

  Texts groups_, sets_, rules_;
};

TEST_F(AmongManySets, the_answers_are_those_of_all_rows_after_any_change) {
  std::mt19937 random(1);
  const auto any = [&](const Texts& all) { return all[random() % 6]; };
  for (int step = 0; step < 150; ++step) {
    const Context by = random() % 2 ? context_ : remembering_;
    const std::string one = any(groups_), other = any(groups_), set = any(sets_), rule = any(rules_);
    Record number;
    const std::function<void()> changes[] = {
        [&] { (void)add_group_to_set(by, id_, set, one, std::nullopt); },
        [&] { (void)remove_group_from_set(by, id_, one); },
        [&] {
          (void)add_group_dependency(by, id_, {true, set}, {true, any(sets_)});
        },
        [&] { (void)add_group_to_rule(by, id_, rule, one); },
        [&] { (void)remove_group_from_rule(by, id_, rule, one); },
        [&] { (void)online_group(by, id_, one, {}); },
        [&] { (void)offline_group(by, id_, one); },
        [&] { (void)move_group(by, id_, one, {.best = true}); },
        [&] {
          within(by, [&](Transaction& tx) {  // the registry functions refuse this today
            const std::string key = keys::reg_object(id_, ObjectKind::GroupSet, set);
            Record record = *tx.read(key);
            record.set_list("Contains", {one, other, "global"});
            tx.write(key, record);
          });
        },
        [&] {
          set_list("AffinityRules\\" + rule, "Groups", {one, other});
        },
        [&] { number.set_number("IsGlobal", random() % 2), set_by_registry("GroupSets\\" + set, number); },
        [&] { number.set_number("Enabled", random() % 2), set_by_registry("AffinityRules\\" + rule, number); },
        [&] {
          EXPECT_TRUE(destroy_group(by, id_, one));
          resource(*std::find(groups_.begin(), groups_.end(), one) = group());
        }};
    changes[random() % std::size(changes)]();
    ASSERT_EQ(answers(remembering_, one), answers(context_, one)) << step;
  }
  EXPECT_EQ(memo_.indexes.size(), 3U);
}

TEST_F(AmongManySets, a_group_joins_starts_moves_and_goes_without_reading_all) {
  const auto live = [&](std::size_t i) {
    const std::function<Status()> calls[] = {
        [&] { return add_group_to_set(remembering_, id_, sets_[i], groups_[i], std::nullopt); },
        [&] { return add_group_to_rule(remembering_, id_, rules_[i], groups_[i]); },
        [&] { return online_group(remembering_, id_, groups_[i], {}); },
        [&] { return move_group(remembering_, id_, groups_[i], {.best = true}); },
        [&] { return destroy_group(remembering_, id_, groups_[i]); }};
    std::size_t most = 0;
    for (const auto& call : calls) most = std::max(most, rows_read_by([&] { EXPECT_TRUE(call()); }));
    return most;
  };
  EXPECT_GT(live(0), kMany);
  EXPECT_LT(live(1), kMany);
}

TEST_F(AmongManySets, a_chain_of_sets_grows_without_being_read_and_takes_no_circle) {
  const auto depend = [&](const GroupOrSet& dependent, std::size_t on) {
    return add_group_dependency(remembering_, id_, dependent, {true, sets_[on]}).error();
  };
  for (std::size_t i = 0; i < sets_.size(); ++i)
    ASSERT_TRUE(add_group_to_set(remembering_, id_, sets_[i], groups_[i], std::nullopt));
  const std::size_t last = sets_.size() - 1;
  for (std::size_t i = 1; i < last - 1; ++i) ASSERT_EQ(depend({true, sets_[i]}, i - 1), Error::None);
  EXPECT_LT(rows_read_by([&] { EXPECT_EQ(depend({true, sets_[last - 1]}, last - 2), Error::None); }), kMany);
  EXPECT_EQ(depend({true, sets_[0]}, last - 1), Error::InvalidParameter);
  ASSERT_TRUE(add_group_dependency(remembering_, id_, {false, groups_[0]}, {false, groups_[last]}));
  EXPECT_EQ(depend({true, sets_[last]}, last - 1), Error::InvalidParameter) << "through a group of the set";
}

// ---- one large group ------------------------------------------------------------------------------------------------

class InLargeGroup : public WithMemo {
 protected:
  InLargeGroup() {
    for (std::size_t i = 0; i < kMany; ++i) all_.push_back(resource(group_));
  }

  GroupState state() {
    const auto remembered = group_status(remembering_, id_, group_), read = group_status(context_, id_, group_);
    EXPECT_EQ(remembered->state, read->state);
    EXPECT_EQ(remembered->owner, read->owner);
    return remembered->state;
  }
  Error depend(const std::string& id, const std::string& on) {
    return add_dependency(remembering_, id_, id, on).error();
  }

  const std::string group_ = group();
  Texts all_;
};

TEST_F(InLargeGroup, the_state_is_read_once_and_follows_every_change) {
  EXPECT_EQ(state(), GroupState::Offline);
  EXPECT_EQ(rows_read_by([&] { (void)group_status(remembering_, id_, group_); }), 1U);
  ASSERT_TRUE(online_resource(context_, id_, all_[0], {}));
  EXPECT_EQ(state(), GroupState::PartialOnline);
  ASSERT_TRUE(move_group(context_, id_, group_, {.node = 2}));
  EXPECT_EQ(state(), GroupState::PartialOnline);
  Record expression;
  expression.set_text(all_[1], "[" + all_[0] + "]");
  set_by_registry("Dependencies", expression);
  EXPECT_EQ(state(), GroupState::Offline);
  ASSERT_TRUE(destroy_group(context_, id_, group_));
  EXPECT_FALSE(group_status(remembering_, id_, group_));
}

TEST_F(InLargeGroup, the_state_is_not_remembered_from_a_read_that_has_failed) {
  within(context_, [&](Transaction& tx) { tx.write_bytes(keys::run_resource(id_, all_[3]), "damaged"); });
  for (int i = 0; i < 2; ++i) EXPECT_EQ(group_status(remembering_, id_, group_).error(), Error::DatabaseCorrupt);
}

TEST_F(InLargeGroup, a_dependency_of_a_resource_on_top_needs_no_plan) {
  const auto planned = [&] {
    const Everything before = everything();
    within(context_, [&](Transaction& tx) {
      Hosting hosting(tx, context_, id_);
      auto loaded = hosting.load(group_);
      hosting.advance(*loaded);
    });
    return everything() != before;
  };
  ASSERT_TRUE(online_group(context_, id_, group_, {}) && offline_group(context_, id_, group_));
  for (std::size_t i = 0; i < 20; ++i) all_.push_back(resource(group_));
  for (std::size_t i = 2; i < all_.size(); ++i) ASSERT_EQ(depend(all_[i], all_[0]), Error::None);
  EXPECT_LT(rows_read_by([&] { EXPECT_EQ(depend(all_[1], all_[0]), Error::None); }), kManyRows);
  EXPECT_FALSE(planned());
  EXPECT_LT(rows_read_by([&] { EXPECT_TRUE(remove_dependency(remembering_, id_, all_[1], all_[0])); }), kManyRows);
  EXPECT_FALSE(planned());

  // The first expression stands in the key itself, and the last in a row of its own.
  for (const std::string& dependent : {all_[2], all_.back()}) {
    for (const std::string& provider : {all_[1], all_[0]}) {
      Record expression;
      expression.set_text(dependent, "[" + provider + "]");
      set_by_registry("Dependencies", expression);
      within(remembering_, [&](Transaction& tx) {
        EXPECT_EQ(ResourceDependents(tx, id_, group_).of(all_[1]), provider == all_[1] ? Texts{dependent} : Texts{});
      });
    }
  }
}

TEST_F(InLargeGroup, a_chain_is_too_long_at_either_end) {
  while (all_.size() < 102) all_.push_back(resource(group_));
  for (std::size_t i = 1; i < 100; ++i) ASSERT_EQ(depend(all_[i], all_[i - 1]), Error::None);
  EXPECT_NE(depend(all_[100], all_[99]), Error::None);
  EXPECT_NE(depend(all_[0], all_[100]), Error::None);
  EXPECT_EQ(depend(all_[101], all_[100]), Error::None);
}

}  // namespace
}  // namespace clus::model::test
