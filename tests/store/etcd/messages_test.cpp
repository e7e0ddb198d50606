#include "store/etcd/messages.hpp"

#include <gtest/gtest.h>

namespace clus::store::etcd {
namespace {

TEST(Messages, of_a_refusal_are_understood_in_the_form_of_each_version) {
  for (const char* text :
       {R"({"error":"no leader","message":"no leader","code":14})", R"({"code":14, "message":"no leader"})"}) {
    const Refusal found = refusal(text);
    EXPECT_EQ(found.code, 14);
    EXPECT_EQ(found.text, "no leader");
  }
  EXPECT_EQ(refusal("404 page not found").code, 0);
}

TEST(Messages, name_the_term_of_the_leader) {
  EXPECT_EQ(term_of(R"({"header":{"revision":"7","raft_term":"12"},"kvs":[]})", Format::Json), "12");
  EXPECT_EQ(term_of(R"({"header":{"revision":"7"}})", Format::Json), "");
}

TEST(Messages, that_etcd_does_not_send_are_refused) {
  const Txn txn{.then = {Put{"a", "1"}}};
  for (const char* text :
       {"", "[]", "{", "null", R"({"succeeded":1})", R"({"succeeded":true})", R"({"succeeded":true,"responses":{}})",
        R"({"header":{"revision":"x"},"succeeded":true,"responses":[{}]})"}) {
    EXPECT_EQ(txn_answer(txn, text, Format::Json).error(), Error::BadStubData) << text;
  }
  for (const char* text : {"", "7", R"({"kvs":[{"key":7}]})", R"({"kvs":[{"key":"*"}]})", R"({"kvs":["a"]})",
                           R"({"count":{}})", R"({"header":7})"}) {
    EXPECT_EQ(range_answer({}, text, Format::Json).error(), Error::BadStubData) << text;
  }
  for (const char* text :
       {"", "{}x", R"({"result":{"events":[7]}})", R"({"result":{"events":[{"kv":{"version":true}}]}})"}) {
    EXPECT_EQ(watch_notice(text, Format::Json).error(), Error::BadStubData) << text;
  }
}

TEST(Messages, of_a_watch_say_when_it_ends_and_why) {
  const auto compacted = watch_notice(R"({"result":{"canceled":true,"compact_revision":"4"}})", Format::Json);
  ASSERT_TRUE(compacted);
  EXPECT_TRUE(compacted->ended && compacted->compacted);
  const auto failed = watch_notice(R"({"error":{"grpc_code":14,"message":"etcdserver: no leader"}})", Format::Json);
  ASSERT_TRUE(failed);
  EXPECT_TRUE(failed->ended && !failed->compacted);
}

}  // namespace
}  // namespace clus::store::etcd
