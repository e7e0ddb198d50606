#include "node/access/real_clusters.hpp"

#include <gtest/gtest.h>

#include "base/cause.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "store/library_mark.hpp"
#include "store/memory/memory_store.hpp"

namespace clus::node {
namespace {

class RealClusterRights : public testing::Test {
 protected:
  using Put = store::Put;
  using Delete = store::Delete;

  RealClusterRights() {
    for (const std::string id : {"real", "sim"}) {
      write({Put{"clusters/" + id, cluster_row(id == "real")}, Put{"c/" + id + "/seq", ""},
             Put{"names/" + id, naming(id)}, Put{"hosts/" + id, naming(id)}, Put{"attempts/" + id, naming(id)}});
    }
  }

  static std::string cluster_row(bool is_real) {
    model::Record row;
    row.set_text("Name", "C1");
    if (is_real) row.set_number(model::kRealValue, 1);
    return model::encode(row);
  }
  static std::string naming(const std::string& id) {
    model::Record row;
    row.set_text("Cluster", id);
    return model::encode(row);
  }
  static std::string ticket_for(const std::string& id) {
    model::Record row;
    row.set_list("Scopes", {"seq", model::keys::seq(id)});
    return model::encode(row);
  }
  static std::vector<store::Op> changes_of(const std::string& id) {
    return {Put{"c/" + id + "/seq", ""},
            Delete{"c/" + id + "/reg/x"},
            Delete{"c/" + id + "/", "c/" + id + "0"},
            Put{"clusters/" + id, cluster_row(id == "real")},
            Put{"clusters/" + id + "/reg", cluster_row(false)},
            Put{"addresses/0a0000/" + id, ""},
            Delete{"names/" + id},
            Delete{"hosts/" + id},
            Delete{"attempts/" + id},
            Put{"hosts/" + id, naming("other")},
            Put{"names/new", naming(id)},
            Put{"attempts/new", naming(id + "/reg")},
            Put{"faults/create/" + id, ""}};
  }
  static store::Txn marked(store::Txn txn) {
    txn.guards.push_back({.key = "missing"});
    store::add_library_mark(txn);
    return txn;
  }

  void write(std::vector<store::Op> ops) { ASSERT_TRUE(copy_->txn({.then = std::move(ops)})); }
  Error judge(Role role, const store::Txn& txn) { return check_real_clusters(role, txn, *copy_).error(); }
  static bool is_told(Error error, const char* words) {
    return cause::kept_for(error).find(words) != std::string::npos;
  }

  const std::unique_ptr<store::Store> copy_ = store::make_memory_store();
};

TEST_F(RealClusterRights, each_of_its_rows_is_for_managers_with_a_library_of_today_in_both_branches) {
  for (int number = 0; const store::Op& op : changes_of("real")) {
    SCOPED_TRACE(number++);
    for (const store::Txn& txn : {store::Txn{.then = {Put{"seq", ""}, op}}, store::Txn{.otherwise = {op}}}) {
      EXPECT_EQ(judge(Role::LocalUser, marked(txn)), Error::AccessDenied);
      EXPECT_TRUE(is_told(Error::AccessDenied, "C1 runs real resources") && is_told(Error::AccessDenied, "sudo"));
      EXPECT_EQ(judge(Role::Administrator, txn), Error::IncompatibleVersions);
      EXPECT_TRUE(is_told(Error::IncompatibleVersions, "too old"));
      EXPECT_EQ(judge(Role::Administrator, marked(txn)), Error::None);
    }
  }
}

TEST_F(RealClusterRights, a_part_of_the_mark_is_not_enough) {
  const store::Txn txn{.guards = {{.key = "missing", .value = "R"}}, .then = {Put{"c/real/seq", ""}}};
  EXPECT_EQ(judge(Role::Administrator, txn), Error::IncompatibleVersions);
}

TEST_F(RealClusterRights, everybody_changes_simulated_clusters_and_shared_rows_with_any_library) {
  std::vector<store::Op> ops = changes_of("sim");
  ops.insert(ops.end(),
             {Put{"seq", ""}, Put{"addresses", ""}, Put{"addresses/0a0000", ""}, Put{"faults/last", ""},
              Put{"c/real2/seq", ""}, Put{"turns/1", ticket_for("sim")}, store::Range{"c/", "c0"}, Delete{"x", "z"}});
  for (int number = 0; const store::Op& op : ops)
    EXPECT_EQ(judge(Role::LocalUser, {.then = {op}}), Error::None) << number++;
}

TEST_F(RealClusterRights, a_range_beyond_one_cluster_counts_as_a_change_of_all) {
  const std::string no_end(1, '\0');
  const std::vector<Delete> ranges = {{"c/", "c0"},       {"c/a/", "c/z"}, {"c/a/x", no_end}, {"c/rea", "c/rea~"},
                                      {"clusters/", "d"}, {"h", "i"},      {"a", "b"},        {"faults/", "faults0"}};
  for (const Delete& range : ranges)
    EXPECT_EQ(judge(Role::LocalUser, {.then = {range}}), Error::AccessDenied) << range.key;
  write({Delete{"clusters/real"}});
  for (const Delete& range : ranges) EXPECT_EQ(judge(Role::LocalUser, {.then = {range}}), Error::None) << range.key;
}

TEST_F(RealClusterRights, a_refused_create_names_the_configuration_for_a_simulated_one) {
  const store::Txn create =
      marked({.then = {Put{"attempts/1", naming("new")}, Put{"clusters/new", cluster_row(true)}}});
  EXPECT_EQ(judge(Role::LocalUser, create), Error::AccessDenied);
  EXPECT_TRUE(is_told(Error::AccessDenied, R"("clusnode": {"resources": "simulated"})"));
  EXPECT_EQ(judge(Role::Administrator, create), Error::None);
}

TEST_F(RealClusterRights, nobody_changes_the_kind_of_a_cluster) {
  const auto by_root = [&](const std::vector<store::Op>& ops) {
    return judge(Role::Administrator, marked({.then = ops}));
  };
  EXPECT_EQ(by_root({Put{"clusters/sim", cluster_row(true)}}), Error::AccessDenied);
  EXPECT_EQ(by_root({Put{"clusters/real", cluster_row(false)}}), Error::AccessDenied);
  EXPECT_EQ(by_root({Put{"clusters/real", "no record"}}), Error::AccessDenied);
  EXPECT_EQ(by_root({Delete{"clusters/real"}}), Error::AccessDenied);
  EXPECT_EQ(by_root({Delete{"clusters/real"}, Delete{"c/real/", "c/real0"}}), Error::None);
  write({Delete{"clusters/sim"}});
  EXPECT_EQ(by_root({Put{"clusters/sim", cluster_row(true)}}), Error::AccessDenied);
}

TEST_F(RealClusterRights, others_cannot_hold_it_up_by_a_ticket_or_a_damaged_row) {
  const store::Txn ticket{.then = {Put{"turns/1", ticket_for("real")}}};
  EXPECT_EQ(judge(Role::LocalUser, ticket), Error::AccessDenied);
  EXPECT_EQ(judge(Role::Administrator, ticket), Error::None) << "a ticket has no mark";
  for (const char* key : {"clusters/new", "names/new", "hosts/new", "attempts/new"})
    EXPECT_EQ(judge(Role::LocalUser, {.then = {Put{key, "no record"}}}), Error::AccessDenied) << key;
}

TEST_F(RealClusterRights, a_change_fails_when_its_row_has_become_real_since_it_was_judged) {
  const std::pair<store::Op, Put> races[] = {{Put{"c/new/x", ""}, {"clusters/new", cluster_row(true)}},
                                             {Delete{"hosts/n9"}, {"hosts/n9", naming("real")}},
                                             {Put{"faults/create/x", ""}, {"names/x", naming("real")}}};
  for (const auto& [op, meanwhile] : races) {
    const store::Txn guards{.guards =
                                *check_real_clusters(Role::LocalUser, {.then = {Delete{"hosts/n1"}, op}}, *copy_)};
    write({Put{"c/sim/seq", ""}});
    EXPECT_TRUE(copy_->txn(guards)->succeeded) << meanwhile.key;
    EXPECT_EQ(judge(Role::LocalUser, {.otherwise = {op}}), Error::AccessDenied) << "no guard holds there";
    write({meanwhile});
    EXPECT_FALSE(copy_->txn(guards)->succeeded) << meanwhile.key;
  }
  EXPECT_TRUE(check_real_clusters(Role::LocalUser, {.then = {Put{"c/sim/seq", ""}}}, *copy_)->empty());
}

TEST_F(RealClusterRights, the_model_marks_its_changes) {
  struct Judged final : store::Store {
    explicit Judged(store::Store& judged) : inner(judged) {}
    Result<store::TxnResult> txn(const store::Txn& txn) override {
      const auto allowed = check_real_clusters(Role::Administrator, txn, inner);
      return allowed ? inner.txn(txn) : allowed.error();
    }
    Result<store::RangeResult> range(const store::Range& query, store::Revision at) override {
      return inner.range(query, at);
    }
    Result<std::unique_ptr<store::Watch>> watch(store::Bytes, store::Bytes, store::Revision) override {
      return Error::InternalError;
    }
    Status compact(store::Revision) override { return {}; }
    std::uint64_t change_count() const noexcept override { return inner.change_count(); }
    store::Store& inner;
  } site(*copy_);
  SystemRandom random;
  EXPECT_TRUE(model::run({site, random, SystemClock()}, {model::keys::seq("real")}, [](model::Transaction& tx) {
    tx.write_bytes("c/real/x", "");
    return Status();
  }));
  EXPECT_EQ(copy_->range({"c/real/x"})->count, 1U);
}

}  // namespace
}  // namespace clus::node
