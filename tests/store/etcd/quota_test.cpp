// What a change ends with when etcd says that it is full. The test plays etcd's gateway.
#include <gtest/gtest.h>

#include <atomic>

#include "base/cause.hpp"
#include "http/http_server.hpp"
#include "store/etcd/members.hpp"

namespace clus::store {
namespace {

class FullEtcd : public testing::Test {
 protected:
  FullEtcd() { EXPECT_TRUE(members_.range({.key = "a"})); }

  void answer(const net::Request& request, net::Reply reply) {
    if (request.target != "/v3/kv/txn")
      return reply.answer(200, R"({"header":{"revision":")" + std::to_string(revision_) + R"(","raft_term":"2"}})");
    ++changes_;
    if (applies_.exchange(false)) ++revision_;
    reply.answer(429, R"({"code":8,"message":"etcdserver: mvcc: database space exceeded"})");
  }

  Error put() { return members_.ask("/v3/kv/txn", "{}", false).error(); }

  std::atomic<int> revision_{7}, changes_{0};
  std::atomic<bool> applies_{false};  // the next change, before it refuses it
  net::HttpServer server_{[this](const net::Request& request, net::Reply reply) { answer(request, std::move(reply)); }};
  etcd::Members members_{{net::Address{.host = "127.0.0.1", .port = *server_.listen_on_loopback(0)}}};
};

TEST_F(FullEtcd, that_has_changed_nothing_is_full) {
  EXPECT_EQ(put(), Error::DiskFull);
  EXPECT_NE(cause::kept_for(Error::DiskFull).find("quota of etcd"), std::string_view::npos);
}

TEST_F(FullEtcd, that_has_made_the_change_leaves_its_outcome_unknown) {
  applies_ = true;
  EXPECT_EQ(put(), Error::OutcomeUnknown);
  EXPECT_EQ(changes_, 1);
}

TEST_F(FullEtcd, that_has_made_another_change_is_full_at_the_next_attempt) {
  ++revision_;
  EXPECT_EQ(put(), Error::OutcomeUnknown);
  EXPECT_EQ(put(), Error::DiskFull);
}

}  // namespace
}  // namespace clus::store
