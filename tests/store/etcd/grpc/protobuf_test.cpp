// What etcd does send is tested against it, in ../connection_test.cpp and by the suite of every store.
#include "store/etcd/grpc/protobuf.hpp"

#include <gtest/gtest.h>

namespace clus::store::etcd::grpc {
namespace {

using namespace std::string_literals;

const Txn kOnePut{.then = {Put{"a", "1"}}};
const std::string kHeader = "\x0A\x05\x18\x07\x20\xAC\x02", kSucceeded = "\x10\x01", kPutResponse = "\x1A\x02\x12\0"s;

TEST(Protobuf, names_the_revision_and_the_term_as_json_does) {
  EXPECT_EQ(etcd::header_revision(kHeader, Format::Protobuf), 7);
  EXPECT_EQ(etcd::header_revision(R"({"header":{"revision":"7","raft_term":"12"}})", Format::Json), 7);
  EXPECT_EQ(etcd::term_of(kHeader, Format::Protobuf), "300");
  EXPECT_EQ(etcd::term_of("\x0A\x02\x18\x07", Format::Protobuf), "");
}

TEST(Protobuf, may_have_fields_of_a_later_version) {
  const std::string later = "\x78\x01\x7A\x01x\x7Dxxxx\x79xxxxxxxx";
  const auto result = etcd::txn_answer(kOnePut, kHeader + later + kSucceeded + kPutResponse, Format::Protobuf);
  ASSERT_TRUE(result);
  EXPECT_TRUE(result->succeeded);
  EXPECT_EQ(result->revision, 7);
}

TEST(Protobuf, that_etcd_does_not_send_is_refused) {
  const std::string begun = kHeader + kSucceeded;
  for (const std::string& body : {"\x0A"s, "\x0A\0"s + kSucceeded + kPutResponse, begun, begun + "\x1A\x03\x12",
                                  begun + kPutResponse + kPutResponse, begun + kPutResponse + "\x7B",
                                  begun + "\x1A" + std::string(9, '\xFF') + '\x01', begun + std::string(11, '\x80')})
    EXPECT_EQ(etcd::txn_answer(kOnePut, body, Format::Protobuf).error(), Error::BadStubData);
  EXPECT_EQ(etcd::watch_notice(kHeader + "\x5A\x02\x12\x05", Format::Protobuf).error(), Error::BadStubData);
}

TEST(Protobuf, with_a_field_of_another_type_is_refused) {
  EXPECT_EQ(etcd::txn_answer(kOnePut, kHeader + kSucceeded + "\x18\0"s, Format::Protobuf).error(), Error::BadStubData);
  EXPECT_EQ(etcd::watch_notice(kHeader + "\x22\0"s, Format::Protobuf).error(), Error::BadStubData);
  EXPECT_EQ(etcd::header_revision("\x0A\x03\x1A\x01x", Format::Protobuf), 0);
}

}  // namespace
}  // namespace clus::store::etcd::grpc
