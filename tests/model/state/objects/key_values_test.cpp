#include "model/state/objects/key_values.hpp"

#include "../../fixture.hpp"
#include "model/registry/registry.hpp"

namespace clus::model::test {
namespace {

class Values : public ModelTest {
 protected:
  template <class Body>
  void with(Body&& body) {
    const Status done = run(context_, {keys::seq("c")}, [&](Transaction& tx) -> Status {
      KeyValues values(tx, "c", "Some\\Key");
      body(values);
      values.put_down();
      return {};
    });
    EXPECT_EQ(done.error(), Error::None);
  }
  static Value number(int name, std::uint32_t of) {
    Record record;
    record.set_number("value " + std::to_string(name), of);
    return record.values.front();
  }
  std::size_t rows() {
    const std::string prefix = keys::reg_values("c", "Some\\Key");
    return store_.range({prefix, store::prefix_end(prefix), 0}, 0)->kvs.size();
  }
  static constexpr int kMany = 100;     // more than a record takes
};

TEST_F(Values, of_a_key_that_is_not_there_are_none) {
  with([](KeyValues& values) {
    EXPECT_TRUE(values.empty());
    EXPECT_EQ(values.find("x"), std::nullopt);
    EXPECT_FALSE(values.remove("x"));
  });
  EXPECT_TRUE(store_.range({keys::reg("c", "Some\\Key"), "", 1}, 0)->kvs.empty()) << "nothing has changed";
}

TEST_F(Values, are_found_wherever_they_stand) {
  for (const bool whole : {true, false}) {
    with([&](KeyValues& values) {
      for (int i = 0; i < kMany; ++i) values.set(number(i, 1), whole);
      for (int i = 0; i < kMany; i += 2) values.set(number(i, 2), whole);
    });
    with([&](KeyValues& values) {
      EXPECT_FALSE(values.empty());
      for (int i = 0; i < kMany; ++i) EXPECT_EQ(values.find("VALUE " + std::to_string(i)), number(i, i % 2 ? 1 : 2));
      for (int i = 0; i < kMany; ++i) EXPECT_TRUE(values.remove("Value " + std::to_string(i)));
      for (int i = 0; i < kMany; ++i) EXPECT_FALSE(values.find("value " + std::to_string(i)));
    });
  }
}

TEST_F(Values, of_a_whole_key_make_no_rows) {
  with([](KeyValues& values) {
    for (int i = 0; i < kMany; ++i) values.set(number(i, 1), true);
  });
  EXPECT_EQ(rows(), 0u);
  with([](KeyValues& values) { values.set(number(kMany, 1), false); });
  EXPECT_EQ(rows(), 1u);
}

}  // namespace
}  // namespace clus::model::test
