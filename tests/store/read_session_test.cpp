#include "store/read_session.hpp"

#include <random>

#include "stores.hpp"

namespace clus::store::test {
namespace {

class ReadSessions : public EachStore {};
CLUS_EACH_STORE(ReadSessions);

std::vector<Range> queries_of_each_kind() {
  std::vector<Range> queries;
  for (const Range& span : {Range{"c"}, Range{"d"}, Range{"b", "f"}, everything()}) {
    queries.push_back(span);
    queries.push_back({.key = span.key, .end = span.end, .keys_only = true});
    queries.push_back({.key = span.key, .end = span.end, .count_only = true});
    queries.push_back({.key = span.key, .end = span.end, .limit = 2});
    queries.push_back({.key = span.key, .end = span.end, .limit = 1, .keys_only = true, .uncounted = true});
  }
  return queries;
}

TEST_P(ReadSessions, answer_as_the_store_did_whatever_is_written_since) {
  for (const char* key : {"a", "c", "e", "g"}) put(store_, key, "first");
  const std::vector<Range> queries = queries_of_each_kind();
  std::vector<RangeResult> answers;
  answers.reserve(queries.size());
  for (const Range& query : queries) answers.push_back(read(store_, query));
  ReadSession session(store_, answers.front().revision);
  std::mt19937 random(1);
  for (int step = 0; step < 24; ++step) {
    const Bytes key(1, static_cast<char>('a' + random() % 8));
    if (random() % 2 == 0)
      put(store_, key, std::to_string(step));
    else
      erase(store_, key, Bytes(1, static_cast<char>(key[0] + 2)));
    for (std::size_t i = 0; step % 3 == 0 && i < queries.size(); ++i) {
      SCOPED_TRACE("step " + std::to_string(step) + ", query " + std::to_string(i));
      RangeResult found = read(store_, queries[i]);
      ASSERT_EQ(session.rewind(queries[i], found).error(), Error::None);
      EXPECT_EQ(found.kvs, answers[i].kvs);
      EXPECT_EQ(found.more, answers[i].more);
      EXPECT_EQ(found.revision, answers[i].revision);
      EXPECT_TRUE(queries[i].uncounted || found.count == answers[i].count);
    }
  }
}

TEST_P(ReadSessions, refuse_an_answer_from_before_their_revision) {
  put(store_, "a", "1");
  RangeResult found = read(store_, {"a"});
  ReadSession session(store_, put(store_, "a", "2"));
  EXPECT_EQ(session.rewind({"a"}, found).error(), Error::InvalidData);
}

}  // namespace
}  // namespace clus::store::test
