#pragma once
// The JSON of etcd's gateway: its requests, and what its answers mean. Keys and values are base64, 64-bit numbers are
// strings, and a field that is 0, empty or false is missing. Answers that came by gRPC are passed on to grpc/protobuf.hpp.
#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "store/store.hpp"

namespace clus::store::etcd {

std::string range_request(const Range& query, Revision at);
std::string txn_request(const Txn& txn);
std::string compaction_request(Revision revision);
std::string watch_request(Revision from, bool with_before);  // of every key

using LeaseId = std::int64_t;
std::string grant_request(std::chrono::seconds time);
std::string lease_request(LeaseId lease);  // to renew or to end it

// Puts a key on a lease.
struct Claim {
  Bytes key{}, value{};
  Revision replaces = 0;        // the revision at which the key was last changed; 0: it has to be missing
  std::vector<Guard> guards{};  // have to hold, too
  Bytes lasting_key{};          // gets the same value in the same transaction, without a lease; empty: none
};
std::string claim_request(const Claim& claim, LeaseId lease);

// Returns the count that the query asks for. `found` has that of etcd, which always counts all.
std::size_t count_for(const Range& query, const RangeResult& found);

// BadStubData: the text is not what etcd answers.
Result<RangeResult> range_answer(const Range& query, std::string_view body);
Result<TxnResult> txn_answer(const Txn& txn, std::string_view body);

struct LeaseState {
  LeaseId id = 0;
  std::int64_t seconds = 0;  // 0: it has ended
};
Result<LeaseState> lease_answer(std::string_view body);           // to one that was granted or renewed
Result<bool> claim_answer(std::string_view body, LeaseId lease);  // whether the key is on the lease now

// A line of a watch.
struct Notice {
  std::vector<Event> events;
  bool continued = false;  // the next line begins with the same revision
  bool ended = false;      // no more will come
  bool compacted = false;  // because the first revision asked for is compacted
};
Result<Notice> watch_notice(std::string_view line);

struct Refusal {
  int code = 0;  // of gRPC; 0: the answer is none of etcd's
  std::string text;
};
Refusal refusal(std::string_view body);
std::string refusal_body(const Refusal& refusal);  // as the gateway writes it

// The term of the leader that an answer names; empty when it names none.
std::string term_of(std::string_view body);

// The revision of the store that an answer names; 0 when it names none.
Revision header_revision(std::string_view body);

}  // namespace clus::store::etcd
