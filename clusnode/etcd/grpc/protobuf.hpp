#pragma once
// Those of ../messages.hpp that are sent often, as protocol buffers. The numbers of the fields are from the API reference of etcd.
#include <string>
#include <string_view>

#include "store/etcd/messages.hpp"

namespace clus::store::etcd::grpc {

std::string range_request(const Range& query, Revision at);
std::string txn_request(const Txn& txn);
std::string_view txn_method(const Txn& txn);  // which takes that request
std::string watch_request(Revision from, bool with_before);

// Each answer begins with its header, whose tag no JSON of the gateway begins with.
inline bool is_answer(std::string_view body) { return body.starts_with('\x0A'); }

Result<RangeResult> range_answer(const Range& query, std::string_view body);
Result<TxnResult> txn_answer(const Txn& txn, std::string_view body);
Result<Notice> watch_notice(std::string_view body);

// Of the header; 0: it has none.
std::int64_t term_number(std::string_view body);
Revision header_revision(std::string_view body);

}  // namespace clus::store::etcd::grpc
