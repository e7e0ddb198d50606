#include "model/state/large_erasure.hpp"

#include "../registry_fixture.hpp"
#include "../replicated_store.hpp"
#include "model/top/copy.hpp"

namespace clus::model::test {
namespace {

class LargeErasure : public RegistryTest {
 protected:
  LargeErasure() {
    (void)made("Data");
    std::vector<store::Kv> rows;
    for (std::size_t i = 0; i < kMostRowsErasedAtOnce + 5'000; ++i)
      rows.push_back({keys::reg_value(id(), "Data", std::to_string(i)), encode_value({std::to_string(i), {}, {}})});
    EXPECT_TRUE(write_rows(inner(), std::move(rows), {}));
  }

  Error remove_on_site() { return registry::remove(on_site_, *registry::open_root(on_site_, id()), "Data").error(); }
  std::size_t values_on_site() { return site_.range(store::below(keys::reg_values(id(), "Data")), 0)->count; }

  std::size_t most_values_in_one_change() {
    const std::string prefix = keys::reg_values(id(), "Data");
    const auto watch = site_.watch(prefix, store::prefix_end(prefix), 1);
    std::size_t most = 0;
    while (const auto batch = (*watch)->next(0)) most = std::max(most, batch->events.size());
    return most;
  }

  ReplicatedStore site_;
  const Context on_site_{site_, random_, clock_};
};

TEST_F(LargeErasure, a_site_deletes_a_large_key_in_one_change) {
  ASSERT_TRUE(copy_store(inner(), site_));
  const std::size_t all = values_on_site();
  EXPECT_EQ(remove_on_site(), Error::None);
  EXPECT_EQ(values_on_site(), 0U);
  EXPECT_EQ(most_values_in_one_change(), all);
  EXPECT_EQ(remove_on_site(), Error::FileNotFound);
}

TEST_F(LargeErasure, a_site_destroys_the_values_of_a_cluster_in_portions) {
  ASSERT_TRUE(copy_store(inner(), site_));
  ASSERT_TRUE(condemn(on_site_, id(), "attempt"));
  ASSERT_TRUE(forget_condemned(on_site_, id(), "attempt"));
  EXPECT_EQ(site_.range(store::below(keys::all_of_cluster(id())), 0)->count, 0U);
  EXPECT_LE(most_values_in_one_change(), kMostRowsErasedAtOnce);
}

TEST_F(LargeErasure, a_refused_deletion_loses_no_value) {
  (void)made("Data\\Below");
  ASSERT_TRUE(copy_store(inner(), site_));
  const std::size_t before = values_on_site();
  EXPECT_EQ(remove_on_site(), Error::AccessDenied);
  EXPECT_EQ(values_on_site(), before);
}

TEST_F(LargeErasure, a_state_folder_deletes_it_at_once) {
  store_.commits = 0;
  EXPECT_TRUE(registry::remove(context_, root(), "Data"));
  EXPECT_EQ(store_.commits, 1U);
}

}  // namespace
}  // namespace clus::model::test
