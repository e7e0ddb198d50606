#include "model/cluster/answer_cache.hpp"

#include "../fixture.hpp"

namespace clus::model::test {
namespace {

class KeptAnswers : public ModelTest {
 protected:
  // Returns the number of the read that has given the answer.
  int ask(const std::string& question, bool changes_meanwhile = false) {
    return **answers_.get<int>(inner(), question, [&]() -> Result<std::shared_ptr<const int>> {
      if (changes_meanwhile) change();
      return std::make_shared<const int>(++reads_);
    });
  }
  void change() { EXPECT_TRUE(inner().txn({.then = {store::Put{"any", "row"}}})); }

  AnswerCache answers_;
  int reads_ = 0;
};

TEST_F(KeptAnswers, each_holds_until_the_store_changes) {
  EXPECT_EQ((std::vector{ask("a"), ask("b"), ask("a"), ask("b")}), (std::vector{1, 2, 1, 2}));
  change();
  EXPECT_EQ((std::vector{ask("a"), ask("b"), ask("a")}), (std::vector{3, 4, 3}));
}

TEST_F(KeptAnswers, a_change_during_the_read_ends_the_answer) {
  EXPECT_EQ((std::vector{ask("a", true), ask("a")}), (std::vector{1, 2}));
}

}  // namespace
}  // namespace clus::model::test
