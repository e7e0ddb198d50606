// What etcd answers by gRPC to a read, a transaction and a watch, damaged in every way.
#include "input.hpp"
#include "store/etcd/grpc/protobuf.hpp"

using namespace clus;
using namespace clus::store;
using clus::fuzz::require;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const Txn txn{.then = {Range{.key = "a"}, Put{"a", "1"}, Delete{.key = "b"}},
                       .otherwise = {Range{.key = "a"}}};
  const std::string_view body(reinterpret_cast<const char*>(data), size);  // no copy: a sanitizer sees a read behind it

  const Revision revision = etcd::grpc::header_revision(body);
  (void)etcd::grpc::term_number(body);
  if (const auto result = etcd::grpc::txn_answer(txn, body)) {
    require(result->revision == revision && revision > 0, "a result has the revision of its header");
    require(result->responses.size() == (result->succeeded ? txn.then : txn.otherwise).size(),
            "each operation has a response");
  }
  if (const auto read = etcd::grpc::range_answer({.key = "a"}, body))
    require(read->revision == revision && revision > 0, "a read has the revision of its header");
  if (const auto notice = etcd::grpc::watch_notice(body))
    for (const Event& event : notice->events)
      require(body.find(event.kv.value) != std::string_view::npos, "a value is a part of the answer");
  return 0;
}
