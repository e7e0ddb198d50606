#pragma once
// Builds requests for etcd's JSON gateway, and parses its responses. Keys and values are Base64, 64-bit numbers are
// strings, and a field that is 0, empty or false is omitted. gRPC responses are passed on to grpc/protobuf.hpp.
#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "store/store.hpp"

namespace clus::store::etcd {

std::string range_request(const Range& query, Revision at);
std::string txn_request(const Txn& txn);
std::string compaction_request(Revision revision);
std::string watch_request(Revision from, bool with_before);  // watches all keys

using LeaseId = std::int64_t;
std::string grant_request(std::chrono::seconds time);
std::string lease_request(LeaseId lease);  // body for renewing or revoking a lease

// A conditional put of a key on an etcd lease.
struct Claim {
  Bytes key{}, value{};
  Revision replaces = 0;        // the key's required modification revision; 0 requires a missing key
  std::vector<Guard> guards{};  // further conditions of the put
  Bytes lasting_key{};          // optional second key that gets the same value atomically, without a lease
};
std::string claim_request(const Claim& claim, LeaseId lease);

// Returns the key count to report: etcd's total, or only the number of keys seen if `query.uncounted` is set.
std::size_t count_for(const Range& query, const RangeResult& found);

// The format of a response: that of the JSON gateway, or that of gRPC.
enum class Format { Json, Protobuf };

// Parses the response to a range request. Like the other parsers, fails with BadStubData if it is malformed.
Result<RangeResult> range_answer(const Range& query, std::string_view body, Format format);
Result<TxnResult> txn_answer(const Txn& txn, std::string_view body, Format format);

struct LeaseState {
  LeaseId id = 0;
  std::int64_t seconds = 0;  // the TTL; 0 if the lease has expired
};
Result<LeaseState> lease_answer(std::string_view body);           // parses the response to a grant or renewal
Result<bool> claim_answer(std::string_view body, LeaseId lease);  // returns whether the claimed key is on `lease`

// One message of a watch stream.
struct Notice {
  std::vector<Event> events;
  bool continued = false;  // a fragment: the next message may continue the last revision
  bool ended = false;      // the stream has ended
  bool compacted = false;  // the watch's start revision is compacted
};
Result<Notice> watch_notice(std::string_view line, Format format);

struct Refusal {
  int code = 0;  // the gRPC status code; 0 if the body is not an etcd error
  std::string text;
};
Refusal refusal(std::string_view body);
std::string refusal_body(const Refusal& refusal);  // formats the error as etcd's JSON gateway does

// Returns the Raft term in a response's header, or an empty string if there is none.
std::string term_of(std::string_view body, Format format);

// Returns the revision in a response's header, or 0 if there is none.
Revision header_revision(std::string_view body, Format format);

}  // namespace clus::store::etcd
