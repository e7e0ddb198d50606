// Batches of reads that are too many for one read of the store.
#include "model/registry/read.hpp"

#include "../registry_fixture.hpp"

namespace clus::model::registry {
namespace {

using namespace test;

// Lets something happen after the first transaction, and counts the bytes of the largest answer.
class InterruptedStore final : public store::Store {
 public:
  explicit InterruptedStore(store::Store& inner) : inner_(inner) {}

  Result<store::TxnResult> txn(const store::Txn& txn) override {
    auto answer = inner_.txn(txn);
    std::size_t bytes = 0;
    for (const auto& response : answer->responses)
      for (const auto& kv : std::get<store::RangeResult>(response).kvs) bytes += kv.value.size();
    largest_answer = std::max(largest_answer, bytes);
    if (const auto once = std::exchange(after_first, nullptr)) once();
    return answer;
  }
  Result<store::RangeResult> range(const store::Range& query, store::Revision at) override {
    return inner_.range(query, at);
  }
  Result<std::unique_ptr<store::Watch>> watch(store::Bytes key, store::Bytes end, store::Revision from) override {
    return inner_.watch(std::move(key), std::move(end), from);
  }
  Status compact(store::Revision revision) override { return inner_.compact(revision); }
  std::uint64_t change_count() const noexcept override { return inner_.change_count(); }

  std::function<void()> after_first;
  std::size_t largest_answer = 0;

 private:
  store::Store& inner_;
};

class ManyReads : public RegistryTest {
 protected:
  static constexpr std::size_t kValues = 200, kBytes = 1'000;

  void SetUp() override {
    RegistryTest::SetUp();
    key_ = made("A");
    for (std::size_t i = 0; i < kValues; ++i) {
      commands_.push_back({"", "v" + std::to_string(i)});
      set(key_, commands_.back().value, data_of(i));
    }
  }
  static std::string data_of(std::size_t i) { return std::to_string(i) + std::string(kBytes, 'x'); }
  auto read() { return read_all({interrupted_, random_, clock_}, key_, commands_); }

  InterruptedStore interrupted_{store_};
  Key key_;
  std::vector<ReadCommand> commands_;
};

TEST_F(ManyReads, fetch_a_few_rows_at_a_time) {
  ASSERT_TRUE(read());
  EXPECT_LT(interrupted_.largest_answer, kValues * kBytes / 4);
}

TEST_F(ManyReads, are_of_one_moment_while_values_change_come_and_go) {
  commands_.push_back({"", "later"});
  interrupted_.after_first = [&] {
    set(key_, "v7", "changed");
    set(key_, "later", "new");
    EXPECT_TRUE(remove_value(context_, key_, "v150"));
  };
  const auto answers = read();
  ASSERT_TRUE(answers);
  for (std::size_t i = 0; i < kValues; ++i) EXPECT_EQ((*answers)[i]->data, data_of(i));
  EXPECT_EQ(answers->back().error(), Error::FileNotFound);
}

}  // namespace
}  // namespace clus::model::registry
