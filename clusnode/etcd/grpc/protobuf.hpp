#pragma once
// Protocol buffer versions of the frequent requests and responses in ../messages.hpp. The field numbers are from etcd's
// API reference.
#include <string>
#include <string_view>

#include "store/etcd/messages.hpp"

namespace clus::store::etcd::grpc {

std::string range_request(const Range& query, Revision at);
std::string txn_request(const Txn& txn);
std::string_view txn_method(const Txn& txn);  // returns the gRPC method that takes txn_request(txn)
std::string watch_request(Revision from, bool with_before);

Result<RangeResult> range_answer(const Range& query, std::string_view body);
Result<TxnResult> txn_answer(const Txn& txn, std::string_view body);
Result<Notice> watch_notice(std::string_view body);

// Returns the Raft term in a response's header, or 0 if there is none.
std::int64_t term_number(std::string_view body);
Revision header_revision(std::string_view body);

}  // namespace clus::store::etcd::grpc
