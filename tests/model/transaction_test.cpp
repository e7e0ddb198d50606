#include "model/ground/transaction.hpp"

#include <set>

#include "fixture.hpp"

namespace clus::model {
namespace {

using namespace test;

using Names = std::vector<std::string>;

const std::string kScope = keys::seq("c"), kOther = keys::seq("d");

Record number(std::uint32_t value) {
  Record record;
  record.set_number("n", value);
  return record;
}

class TransactionTest : public ModelTest {
 protected:
  std::uint32_t stored(const std::string& key) {
    const auto record = read(key);
    return record ? record->number("n") : 0;
  }

  Status write(const std::string& key, std::uint32_t value, const std::string& scope = kScope) {
    return run({inner(), random_, clock_}, {scope}, [&](Transaction& tx) -> Status { return tx.write(key, number(value)), Status(); });
  }

  Record read_back(std::uint32_t value) const { return *decode(encode(number(value), clock_.now())); }

  // Adds one to `a`, counting its runs.
  Status increment() {
    return run(context_, {kScope}, [&](Transaction& tx) -> Status {
      ++runs_;
      const auto now = tx.read("a");
      tx.write("a", number((now ? now->number("n") : 0) + 1));
      return {};
    });
  }

  unsigned runs_ = 0;
};

TEST_F(TransactionTest, what_is_written_can_be_read) {
  EXPECT_TRUE(write("a", 5));
  EXPECT_EQ(stored("a"), 5u);
}

TEST_F(TransactionTest, body_is_run_again_when_its_scope_has_moved) {
  ASSERT_TRUE(write("a", 10));
  store_.before_commit = [&] {
    if (store_.commits <= 2) {
      ASSERT_TRUE(write("a", 20 * store_.commits));
    }
  };
  EXPECT_TRUE(increment());
  EXPECT_EQ(runs_, 3u);
  EXPECT_EQ(stored("a"), 41u) << "the change of the other is neither lost nor overwritten";
}

TEST_F(TransactionTest, body_is_not_run_again_for_the_change_of_another_scope) {
  store_.before_commit = [&] { ASSERT_TRUE(write("z", 1, kOther)); };
  EXPECT_TRUE(increment());
  EXPECT_EQ(runs_, 1u);
}

TEST_F(TransactionTest, reader_keeps_its_snapshot_when_its_scope_moves) {
  for (const char* key : {"a", "b", "k/1", "k/2"}) ASSERT_TRUE(write(key, 1));
  EXPECT_TRUE(inspect(context_, {kScope}, [&](Transaction& tx) -> Status {
    ++runs_;
    EXPECT_TRUE(write("a", 2));
    EXPECT_EQ(tx.read("a"), std::optional(read_back(1)));
    EXPECT_TRUE(write("b", 2));
    EXPECT_TRUE(write("c", 2));
    tx.foresee({"b", "c"});
    EXPECT_EQ(tx.read("b"), std::optional(read_back(1)));
    EXPECT_FALSE(tx.read("c"));
    EXPECT_TRUE(write("k/0", 2));
    EXPECT_TRUE(run({inner(), random_, clock_}, {kScope}, [](Transaction& other) { return other.erase("k/2"), Status(); }));
    EXPECT_EQ(tx.first_keys("k/", "k0", 1), Names{"k/1"});
    EXPECT_TRUE(tx.any("k/2"));
    EXPECT_EQ(tx.list("k/").size(), 2u);
    return {};
  }));
  EXPECT_EQ(runs_, 1u);
}

TEST_F(TransactionTest, current_keys_have_its_own_writes_and_erasures) {
  for (const char* key : {"k/1", "k/2", "k/3", "k/5", "k/6/a", "k/7"}) ASSERT_TRUE(write(key, 1));
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    for (const char* key : {"k/1", "k/2"}) tx.erase(key);
    for (const char* key : {"k/4", "k/5", "l"}) tx.write(key, Record{});
    tx.erase_all("k/6/");
    EXPECT_EQ(tx.first_current_keys("k/", "k0", 2), (Names{"k/3", "k/4"}));
    EXPECT_EQ(tx.first_current_keys("k/", "k0", 0), (Names{"k/3", "k/4", "k/5", "k/7"}));
    return {};
  }));
}

TEST_F(TransactionTest, reader_is_run_again_when_the_history_of_its_snapshot_is_gone) {
  ASSERT_TRUE(write("a", 1));
  EXPECT_TRUE(inspect(context_, {kScope}, [&](Transaction& tx) -> Status {
    if (++runs_ == 1) {
      EXPECT_TRUE(write("a", 2));
      EXPECT_TRUE(write("a", 3));
      EXPECT_TRUE(inner().compact(*inner().catch_up()));
    }
    EXPECT_EQ(tx.read("a"), std::optional(read_back(3)));
    return {};
  }));
  EXPECT_EQ(runs_, 2u);
}

TEST_F(TransactionTest, keys_below_a_foreseen_prefix_cost_no_read) {
  for (const char* key : {"k/1", "k/3", "k/4", "l"}) ASSERT_TRUE(write(key, 1));
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    tx.erase("k/4");
    tx.foresee_all("k/");
    const unsigned before = store_.reads_and_writes;
    tx.foresee({"k/1", "k/2"});
    EXPECT_TRUE(tx.read("k/1") && tx.read("k/3"));
    EXPECT_FALSE(tx.read("k/2") || tx.read("k/4"));
    EXPECT_EQ(store_.reads_and_writes, before);
    EXPECT_TRUE(tx.read("l"));
    return {};
  }));
}

TEST_F(TransactionTest, body_that_may_write_is_run_again_when_it_reads_on_after_its_scope_has_moved) {
  ASSERT_TRUE(write("a", 1));
  std::uint32_t a = 0, b = 0;
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    a = tx.read("a")->number("n");
    if (++runs_ == 1) {
      EXPECT_TRUE(write("a", 2));
      EXPECT_TRUE(write("b", 2));
    }
    const auto record = tx.read("b");
    b = record ? record->number("n") : 0;
    return {};
  }));
  EXPECT_EQ(runs_, 2u);
  EXPECT_EQ(a, b) << "both are read as of one time";
}

TEST_F(TransactionTest, body_never_reads_of_two_states) {
  ASSERT_TRUE(write("a", 1));
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    if (!tx.read("a")) return Error::FileNotFound;
    if (++runs_ <= 3) {
      EXPECT_TRUE(run({inner(), random_, clock_}, {kScope}, [&](Transaction& other) -> Status { return other.erase("a"), Status(); }));
      EXPECT_TRUE(write("a", runs_));
      EXPECT_TRUE(write("b", runs_));
      EXPECT_TRUE(write("z", runs_, kOther));
    }
    const auto next = tx.read("b");
    EXPECT_GT(runs_, 3u) << "it reads on in a state that is no more";
    EXPECT_EQ(next->number("n"), 3u);
    return {};
  }));
  EXPECT_EQ(runs_, 4u);
}

TEST_F(TransactionTest, body_reads_the_same_again) {
  ASSERT_TRUE(write("a", 1));
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    const auto first = tx.read("a");
    EXPECT_TRUE(write("a", 2));
    EXPECT_EQ(first, tx.read("a"));
    return {};
  }));
}

TEST_F(TransactionTest, foresees_what_is_read_later) {
  ASSERT_TRUE(write("a", 1));
  ASSERT_TRUE(write("b", 2));
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    tx.write("b", number(3));
    tx.foresee({"a", "b", "c", "a"});
    const unsigned before = store_.reads_and_writes;
    EXPECT_EQ(tx.read("a")->number("n"), 1u);
    EXPECT_EQ(tx.read("b")->number("n"), 3u) << "its own";
    EXPECT_FALSE(tx.read("c"));
    EXPECT_EQ(store_.reads_and_writes, before);
    if (++runs_ == 1) {
      EXPECT_TRUE(write("d", 4));
    }
    tx.foresee({"d"});
    EXPECT_EQ(runs_, 2u) << "it reads on in a state that is no more";
    EXPECT_EQ(tx.read("d")->number("n"), 4u);
    return {};
  }));
}

TEST_F(TransactionTest, decision_on_what_has_moved_is_taken_again) {
  const Status status = run(context_, {kScope}, [&](Transaction& tx) -> Status {
    if (++runs_ == 1) {
      EXPECT_TRUE(write("a", 1));
    }
    return tx.read("a") ? Status() : Status(Error::NodeNotFound);
  });
  EXPECT_EQ(status.error(), Error::None);
  EXPECT_EQ(runs_, 2u);
}

TEST_F(TransactionTest, scope_that_never_rests_is_busy) {
  store_.before_commit = [&] { ASSERT_TRUE(write("a", 1)); };
  EXPECT_EQ(increment().error(), Error::Busy);
}

TEST_F(TransactionTest, own_writes_are_read) {
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    tx.write("a", number(3));
    EXPECT_EQ(tx.read("a")->number("n"), 3u);
    tx.write("a", number(4));
    EXPECT_EQ(tx.read("a")->number("n"), 4u);
    tx.erase("a");
    EXPECT_FALSE(tx.read("a"));
    return {};
  }));
  EXPECT_FALSE(read("a"));
}

TEST_F(TransactionTest, list_merges_own_writes_and_leaves_out_what_is_erased) {
  for (const char* key : {"l/1", "l/2", "l/3", "m/1"}) ASSERT_TRUE(write(key, 1));
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    tx.erase("l/1");
    tx.write("l/2", number(2));
    tx.write("l/4", number(2));
    tx.write("k", number(2));
    std::string text;
    for (const auto& [key, record] : tx.list("l/")) text += key + "=" + std::to_string(record.number("n")) + " ";
    EXPECT_EQ(text, "l/2=2 l/3=1 l/4=2 ");
    return {};
  }));
}

TEST_F(TransactionTest, error_of_the_body_writes_nothing) {
  const auto before = inner().change_count();
  const Status status = run(context_, {kScope}, [&](Transaction& tx) -> Status {
    tx.write("a", number(1));
    tx.write_ahead("b", number(1));
    tx.erase_all("c");
    return Error::NodeNotFound;
  });
  EXPECT_EQ(status.error(), Error::NodeNotFound);
  EXPECT_EQ(inner().change_count(), before);
}

TEST_F(TransactionTest, body_that_only_reads_moves_nothing) {
  const auto before = inner().change_count();
  EXPECT_TRUE(run(context_, {kScope}, [](Transaction& tx) -> Status { return tx.list("l/"), Status(); }));
  EXPECT_EQ(inner().change_count(), before);
}

TEST_F(TransactionTest, store_that_refuses_is_told_and_wrote_nothing) {
  store_.refused = 1;
  EXPECT_EQ(increment().error(), Error::DiskFull);
  EXPECT_EQ(stored("a"), 0u);
}

TEST_F(TransactionTest, damaged_record_is_told_and_nothing_is_written) {
  ASSERT_TRUE(inner().txn({.then = {store::Put{"a", "not a record"}}}));
  EXPECT_EQ(increment().error(), Error::DatabaseCorrupt);
  EXPECT_EQ(inner().range({"a", ""})->kvs[0].value, "not a record");
}

TEST_F(TransactionTest, answer_lost_after_the_commit_is_not_repeated) {
  store_.lost_after = 1;
  EXPECT_TRUE(increment());
  EXPECT_EQ(stored("a"), 1u);
  EXPECT_EQ(runs_, 1u);
}

TEST_F(TransactionTest, answer_lost_before_the_commit_is_repeated) {
  store_.lost_before = 1;
  EXPECT_TRUE(increment());
  EXPECT_EQ(stored("a"), 1u);
}

TEST_F(TransactionTest, answer_lost_after_the_commit_is_found_behind_later_writers) {
  store_.lost_after = 1;
  store_.after_loss = [&] {
    for (std::uint32_t i = 0; i < 200; ++i) ASSERT_TRUE(write("z", i));
  };
  EXPECT_TRUE(increment());
  EXPECT_EQ(stored("a"), 1u) << "counted once, although the scope has moved";
}

TEST_F(TransactionTest, answer_lost_of_which_the_history_is_forgotten_leaves_the_outcome_unknown) {
  store_.lost_after = 1;
  store_.after_loss = [&] {
    ASSERT_TRUE(write("z", 1));
    ASSERT_TRUE(inner().compact(inner().range({"?"})->revision));
  };
  EXPECT_EQ(increment().error(), Error::OutcomeUnknown);
  EXPECT_EQ(runs_, 1u);
}

TEST_F(TransactionTest, commit_refused_behind_its_own_lost_answer_is_known_as_done) {
  store_.lost_after = 1;
  store_.after_loss = [&] { store_.busy_reads = 1; };      // nor can it be asked what became of it
  EXPECT_TRUE(increment());
  EXPECT_EQ(store_.commits, 2u) << "tried again, and refused by the guard";
  EXPECT_EQ(runs_, 1u);
  EXPECT_EQ(stored("a"), 1u);
}

TEST_F(TransactionTest, store_whose_every_answer_is_lost_leaves_the_outcome_unknown) {
  store_.before_commit = [&] { store_.lost_before = store_.commits; };
  EXPECT_EQ(increment().error(), Error::OutcomeUnknown);
}

TEST_F(TransactionTest, answer_lost_before_the_commit_of_a_moved_scope_runs_the_body_again) {
  store_.lost_before = 1;
  store_.before_commit = [&] {
    if (store_.commits == 1) {
      ASSERT_TRUE(write("a", 7));
    }
  };
  EXPECT_TRUE(increment());
  EXPECT_EQ(stored("a"), 8u);
}

TEST_F(TransactionTest, erase_all_may_take_its_own_scope_along) {
  ASSERT_TRUE(write("c/c/reg/x", 1));
  ASSERT_TRUE(read("c/c/reg/x"));
  EXPECT_TRUE(run(context_, {std::string(keys::kSeq), kScope}, [](Transaction& tx) -> Status {
    tx.erase_all(keys::all_of_cluster("c"));
    return {};
  }));
  EXPECT_TRUE(everything().empty()) << everything().begin()->first;
}

TEST_F(TransactionTest, erase_all_with_its_scope_is_not_repeated_when_its_answer_is_lost) {
  ASSERT_TRUE(write("c/c/reg/x", 1));
  store_.lost_after = 1;
  unsigned runs = 0;
  EXPECT_TRUE(run(context_, {std::string(keys::kSeq), kScope}, [&](Transaction& tx) -> Status {
    ++runs;
    tx.erase_all(keys::all_of_cluster("c"));
    return {};
  }));
  EXPECT_EQ(runs, 1u);
}

TEST_F(TransactionTest, erased_scope_is_seen_as_moved_by_who_read_it_before) {
  ASSERT_TRUE(write("a", 1));
  store_.before_commit = [&] {
    if (store_.commits == 1) {
      ASSERT_TRUE(inner().txn({.then = {store::Delete{kScope, ""}}}));
    }
  };
  EXPECT_TRUE(increment());
  EXPECT_EQ(runs_, 2u);
}

// ---- erasing all below a prefix, and writing there again -----------------------------------------------------------

class Erasing : public TransactionTest {
 protected:
  Erasing() {
    for (const char* key : {"k", "l/1", "l/2", "l/2/x", "l/3", "m"}) EXPECT_TRUE(write(key, 1));
  }
  Names keys_left() {
    Names all;
    for (const auto& [key, value] : everything())
      if (key != kScope) all.push_back(key);
    return all;
  }
  Status erase_and(const std::function<void(Transaction&)>& body) {
    return run(context_, {kScope}, [&](Transaction& tx) -> Status { return tx.erase_all("l/"), body(tx), Status(); });
  }
};

TEST_F(Erasing, leaves_what_is_written_below_afterwards) {
  EXPECT_TRUE(erase_and([](Transaction& tx) {
    for (const char* key : {"l/", "l/2", "l/2/y", "l/9", "n"}) tx.write(key, number(2));
  }));
  EXPECT_EQ(keys_left(), (Names{"k", "l/", "l/2", "l/2/y", "l/9", "m", "n"}));
  EXPECT_EQ(stored("l/2"), 2u);
}

TEST_F(Erasing, takes_what_was_written_below_before) {
  EXPECT_TRUE(run(context_, {kScope}, [](Transaction& tx) -> Status {
    tx.write("l/2", number(2));
    tx.write("l/new", number(2));
    tx.erase_all("l/");
    return {};
  }));
  EXPECT_EQ(keys_left(), (Names{"k", "m"}));
}

TEST_F(Erasing, twice_leaves_what_was_written_last) {
  EXPECT_TRUE(erase_and([](Transaction& tx) {
    tx.write("l/1", number(2));
    tx.write("l/2/x", number(2));
    tx.erase_all("l/2/");
    tx.write("l/2/z", number(3));
    tx.erase("l/1");
  }));
  EXPECT_EQ(keys_left(), (Names{"k", "l/2/z", "m"}));
}

TEST_F(Erasing, is_seen_by_the_reads_that_follow) {
  EXPECT_TRUE(erase_and([](Transaction& tx) {
    EXPECT_FALSE(tx.read("l/1"));
    EXPECT_FALSE(tx.read_bytes("l/2"));
    EXPECT_FALSE(tx.any("l/"));
    EXPECT_EQ(tx.created("l/1"), 0);
    EXPECT_GT(tx.created("m"), 0);
    EXPECT_TRUE(tx.list("l/").empty());
    tx.write("l/2", number(2));
    EXPECT_TRUE(tx.any("l/"));
    EXPECT_EQ(tx.list("l/").size(), 1u);
    EXPECT_EQ(tx.created("l/2"), 0) << "of what is stored";
    EXPECT_EQ(tx.read("l/2")->number("n"), 2u);
    EXPECT_TRUE(tx.read("m"));
  }));
}

// The store takes no transaction that puts and deletes one key.
TEST_F(Erasing, of_a_thousand_keys_that_are_written_again_is_one_commit) {
  EXPECT_TRUE(erase_and([](Transaction& tx) {
    for (int i = 0; i < 1'000; ++i) tx.write("l/" + std::to_string(i), number(2));
  }));
  EXPECT_EQ(store_.commits, 1u);
  EXPECT_EQ(keys_left().size(), 1'002u);
}

using Looking = Erasing;

TEST_F(Looking, whether_there_is_any_goes_by_what_this_transaction_leaves) {
  EXPECT_TRUE(run(context_, {kScope}, [](Transaction& tx) -> Status {
    EXPECT_TRUE(tx.any("l/2/"));
    EXPECT_TRUE(tx.any("l/"));
    EXPECT_FALSE(tx.any("l/4"));
    tx.erase("l/2/x");
    EXPECT_FALSE(tx.any("l/2/"));
    EXPECT_TRUE(tx.any("l/"));
    tx.write("l/4", number(1));
    EXPECT_TRUE(tx.any("l/4"));
    return {};
  }));
}

TEST_F(Looking, created_tells_the_revision_of_what_is_stored) {
  const auto stored_at = inner().range({"l/2", "", 1})->kvs[0].create_rev;
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    EXPECT_EQ(tx.created("l/2"), stored_at);
    EXPECT_EQ(tx.created("l/4"), 0);
    tx.write("l/4", number(1));
    EXPECT_EQ(tx.created("l/4"), 0);
    return {};
  }));
}

TEST_F(Looking, bytes_are_kept_as_they_are) {
  const std::string bytes("no\0record", 9);
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    tx.write_bytes("b", bytes);
    EXPECT_EQ(tx.read_bytes("b"), bytes);
    EXPECT_FALSE(tx.read_bytes("none"));
    return {};
  }));
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    EXPECT_EQ(tx.read_bytes("b"), bytes);
    tx.erase("b");
    EXPECT_FALSE(tx.read_bytes("b"));
    return {};
  }));
  EXPECT_EQ(keys_left(), (Names{"k", "l/1", "l/2", "l/2/x", "l/3", "m"}));
}

TEST_F(Looking, fails_with_the_store) {
  EXPECT_EQ(run(context_, {kScope}, [&](Transaction& tx) -> Status {
              store_.busy_reads = 1;
              EXPECT_FALSE(tx.any("l/"));
              return {};
            }).error(),
            Error::Busy);
}

class Pieces : public TransactionTest {
 protected:
  static constexpr std::size_t kMany = store::kMaxOps + 500;

  Status write_many(std::size_t count) {
    return run(context_, {kScope}, [&](Transaction& tx) -> Status {
      ++runs_;
      for (std::size_t i = 0; i < count; ++i) tx.write_ahead("p/" + std::to_string(i), number(1));
      tx.write("visible", number(1));
      return {};
    });
  }
  std::size_t written() { return inner().range({"p/", store::prefix_end("p/"), 0, false, true})->count; }
};

TEST_F(Pieces, more_than_a_transaction_holds_goes_ahead_in_several) {
  EXPECT_TRUE(write_many(kMany));
  EXPECT_EQ(written(), kMany);
  EXPECT_EQ(stored("visible"), 1u);
  EXPECT_EQ(store_.commits, 2u);
}

TEST_F(Pieces, what_fits_goes_in_one) {
  EXPECT_TRUE(write_many(100));
  EXPECT_EQ(store_.commits, 1u);
}

TEST_F(Pieces, nothing_is_visible_when_a_later_piece_is_refused) {
  store_.refused = 2;
  EXPECT_EQ(write_many(kMany).error(), Error::DiskFull);
  EXPECT_FALSE(read("visible"));
}

TEST_F(Pieces, scope_that_moves_between_them_runs_the_body_again) {
  store_.before_commit = [&] {
    if (store_.commits == 2) {
      ASSERT_TRUE(write("other", 1));
    }
  };
  EXPECT_TRUE(write_many(kMany));
  EXPECT_EQ(runs_, 2u);
  EXPECT_EQ(written(), kMany);
}

TEST_F(Pieces, lost_answer_of_the_first_is_found_and_the_second_follows) {
  store_.lost_after = 1;
  EXPECT_TRUE(write_many(kMany));
  EXPECT_EQ(runs_, 1u);
  EXPECT_EQ(stored("visible"), 1u);
}

TEST_F(Pieces, writer_behind_a_lost_answer_makes_the_second_piece_start_over) {
  store_.lost_after = 1;
  store_.after_loss = [&] { ASSERT_TRUE(write("other", 1)); };
  EXPECT_TRUE(write_many(kMany));
  EXPECT_EQ(runs_, 2u);
  EXPECT_EQ(stored("visible"), 1u);
}

TEST_F(Pieces, bytes_count_as_well) {
  Record large;
  large.set("d", ValueType::Binary, std::string(1 << 20, 'x'));
  EXPECT_TRUE(run(context_, {kScope}, [&](Transaction& tx) -> Status {
    for (int i = 0; i < 12; ++i) tx.write_ahead("p/" + std::to_string(i), large);
    tx.write("visible", number(1));
    return {};
  }));
  EXPECT_EQ(written(), 12u);
  EXPECT_EQ(store_.commits, 2u);
}

TEST_F(Pieces, more_that_is_visible_at_once_than_a_transaction_holds_is_refused) {
  const auto before = inner().change_count();
  EXPECT_EQ(run(context_, {kScope}, [](Transaction& tx) -> Status {
              for (std::size_t i = 0; i < store::kMaxOps; ++i) tx.write("p/" + std::to_string(i), number(1));
              tx.write_ahead("ahead", number(1));
              return {};
            }).error(),
            Error::NoSystemResources);
  Record large;
  large.set("d", ValueType::Binary, std::string(store::kMaxTxnBytes, 'x'));
  for (const bool ahead : {false, true}) {
    EXPECT_EQ(run(context_, {kScope}, [&](Transaction& tx) -> Status {
                if (ahead) tx.write_ahead("large", large);
                else tx.write("large", large);
                return {};
              }).error(),
              Error::NoSystemResources);
  }
  EXPECT_EQ(inner().change_count(), before);
}

// At the edge nothing that goes ahead is left out.
TEST_F(Pieces, as_much_as_just_fits_takes_what_goes_ahead_along) {
  std::set<bool> outcomes;
  for (std::size_t spare = 3; spare < 7; ++spare) {
    const Status done = run(context_, {kScope}, [&](Transaction& tx) -> Status {
      for (std::size_t i = 0; i < store::kMaxOps - spare; ++i) tx.write("p/" + std::to_string(i), number(1));
      tx.write_ahead("ahead/" + std::to_string(spare), number(1));
      return {};
    });
    EXPECT_EQ(read("ahead/" + std::to_string(spare)).has_value(), static_cast<bool>(done)) << spare;
    outcomes.insert(static_cast<bool>(done));
  }
  EXPECT_EQ(outcomes.size(), 2U) << "the edge lies elsewhere";
}

}  // namespace
}  // namespace clus::model
