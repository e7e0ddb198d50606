// Requests to one member over its Unix socket.
#include "store/etcd/connection.hpp"

#include <thread>

#include "../stores.hpp"
#include "store/etcd/grpc/protobuf.hpp"

namespace clus::store::etcd {
namespace {

using namespace store::test;

class OverASocket : public testing::Test {
 protected:
  OverASocket() { start(); }
  ~OverASocket() override { process_->kill(); }

  static net::Deadline in_time() { return net::Clock::now() + std::chrono::milliseconds(kLong_ms); }

  void start() {
    std::filesystem::create_directories(folder_.path());
    std::filesystem::remove(member_.socket);
    process_.emplace(std::vector<std::string>{
        "setpriv", "--pdeathsig", "KILL", "env", "--chdir=" + clus::test::utf8(folder_.path()), etcd_program(),
        "--listen-client-urls=unix://client:0", "--advertise-client-urls=unix://client:0",
        "--listen-peer-urls=unix://peer:0", "--initial-advertise-peer-urls=unix://peer:0",
        "--initial-cluster=default=unix://peer:0", "--heartbeat-interval=10", "--election-timeout=100",
        "--max-request-bytes=4000000", "--logger=zap", "--log-outputs=log"});
    for (const auto last = in_time(); !store_->catch_up();) ASSERT_LT(net::Clock::now(), last);
  }

  net::Answer send(const Txn& txn) {
    EXPECT_EQ(connection_.post(TxnRequest{txn}, in_time()).error(), Error::None);
    const auto answer = connection_.answer(in_time());
    EXPECT_EQ(answer.error(), Error::None);
    return answer ? *answer : net::Answer{};
  }
  TxnResult result_of(const Txn& txn) {
    const auto result = txn_answer(txn, send(txn).body, Format::Protobuf);
    EXPECT_EQ(result.error(), Error::None);
    return result ? *result : TxnResult{};
  }

  const clus::test::Folder folder_;
  const net::Address member_{.socket = clus::test::utf8(folder_ / "client:0")};
  const std::unique_ptr<Store> store_ = open_etcd({member_}).store;
  Connection connection_{member_};
  std::optional<clus::test::Child> process_;
};

TEST_F(OverASocket, reads_transactions_and_watches_pass_the_gateway_by) {
  const std::string answer = send(put_of("a", "1")).body;
  EXPECT_EQ(connection_.format(), Format::Protobuf);
  const std::string query = range_request({.key = "a"}, 0);
  ASSERT_TRUE(connection_.post(GatewayRequest{"/v3/kv/range", query}, in_time()));
  EXPECT_EQ(term_of(connection_.answer(in_time())->body, Format::Json), term_of(answer, Format::Protobuf));
  ASSERT_TRUE(connection_.post(RangeRequest{{.key = "a"}, 0}, in_time()));
  EXPECT_NE(header_revision(connection_.answer(in_time())->body, Format::Protobuf), 0);
  ASSERT_TRUE(connection_.post(WatchRequest{2, false}, in_time()));
  EXPECT_TRUE(watch_notice(*connection_.line(in_time()), Format::Protobuf));
}

TEST_F(OverASocket, a_single_deletion_needs_no_transaction_and_has_the_same_result) {
  const Revision written = result_of({.then = {Put{"a", "1"}, Put{"b", "2"}, Put{"c", "3"}}}).revision;
  const Txn single{.then = {Delete{"a", "c"}}};
  EXPECT_EQ(grpc::txn_method(single), "/etcdserverpb.KV/DeleteRange");
  EXPECT_FALSE(result_of({.guards = {{.key = "a"}}, .then = single.then}).succeeded);
  for (const std::size_t count : {2U, 0U}) {
    const TxnResult result = result_of(single);
    EXPECT_TRUE(result.succeeded);
    EXPECT_EQ(result.revision, written + 1);
    EXPECT_EQ(std::get<DeleteResult>(result.responses.at(0)).deleted, count);
  }
}

TEST_F(OverASocket, a_read_finds_an_earlier_revision_and_refuses_a_later_one) {
  const Revision first = store_->txn(put_of("a", "1"))->revision;
  ASSERT_TRUE(store_->txn(put_of("a", "2")));
  EXPECT_EQ(store_->range({.key = "a"})->kvs.at(0).value, "2");
  EXPECT_EQ(store_->range({.key = "a"}, first)->kvs.at(0).value, "1");
  EXPECT_EQ(store_->range({.key = "a"}, first + 2).error(), Error::InvalidData);
}

TEST_F(OverASocket, messages_may_be_larger_than_the_windows_of_flow_control) {
  const auto watch = *store_->watch("a", {}, 0);
  const Bytes first(3 << 20, 'x'), second(3 << 20, 'y');
  for (const Bytes& value : {first, second}) {
    const TxnResult result = result_of({.then = {Put{"a", value}, Range{.key = "a"}}});
    EXPECT_TRUE(std::get<RangeResult>(result.responses.at(1)).kvs.at(0).value == value);
  }
  EXPECT_TRUE(watch->next(kLong_ms)->events.at(0).kv.value == first);
  EXPECT_TRUE(watch->next(kLong_ms)->events.at(0).before->value == first);
}

TEST_F(OverASocket, a_refusal_has_its_code_and_text_and_the_next_request_is_answered) {
  for (int round = 0; round < 2; ++round) {  // a refusal closes the connection
    const Refusal twice = refusal(send({.then = {Put{"a", "1"}, Put{"a", "2"}}}).body);
    EXPECT_EQ(twice.code, 3);
    EXPECT_EQ(twice.text, "etcdserver: duplicate key given in txn request");
  }
  EXPECT_EQ(refusal(send(put_of("a", Bytes(6 << 20, 'x'))).body).code, 8) << "before all of it is sent";
  EXPECT_EQ(result_of(put_of("a", "1")).revision, 2);
}

TEST_F(OverASocket, a_member_that_was_started_anew_gets_the_next_request) {
  EXPECT_EQ(result_of(put_of("a", "1")).revision, 2);
  process_->kill();
  start();
  EXPECT_EQ(result_of(put_of("a", "2")).revision, 3);
}

TEST_F(OverASocket, a_member_that_dies_ends_the_wait_and_gets_no_more) {
  const Txn txn = put_of("a", "1");
  ASSERT_TRUE(connection_.post(WatchRequest{2, false}, in_time()));
  ASSERT_TRUE(connection_.line(in_time())) << "it is created";
  process_->kill();
  EXPECT_EQ(connection_.line(in_time()).error(), Error::ReadFault);
  EXPECT_EQ(connection_.post(TxnRequest{txn}, in_time()).error(), Error::HostNodeNotAvailable);
}

TEST_F(OverASocket, a_watch_that_is_late_or_woken_goes_on) {
  ASSERT_TRUE(connection_.post(WatchRequest{2, false}, in_time()));
  ASSERT_TRUE(connection_.line(in_time())) << "it is created";
  EXPECT_EQ(connection_.line(net::Clock::now()).error(), Error::WaitTimeout);
  const std::jthread waker([this] { connection_.wake(); });
  EXPECT_EQ(connection_.line(net::Clock::now() + std::chrono::hours(1)).error(), Error::WaitTimeout);
  put(*store_, "a", "1");
  EXPECT_EQ(watch_notice(*connection_.line(in_time()), Format::Protobuf)->events.at(0).kv, (Kv{"a", "1", 2, 2, 1}));
}

}  // namespace
}  // namespace clus::store::etcd
