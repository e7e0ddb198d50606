#pragma once
// The requests that a program sends to a daemon. Each is an HTTP POST to its kTarget. The response has status 200 and
// begins with an Error, followed by that error's explanation, or after Error::None by the request's Answer. wire.hpp
// defines the encoding.
//
// Programs keep their library while a site is upgraded, so a request's format never changes. A new format gets a new
// target.
#include <string>
#include <tuple>
#include <vector>

#include "store/store.hpp"

namespace clus::store::remote {

struct Nothing {};

// Runs a transaction. `seen` is the newest revision that the client knows; a lagging daemon catches up to it before
// answering.
struct TxnRequest {
  static constexpr char kTarget[] = "/v1/txn";
  using Answer = TxnResult;
  Revision seen = 0;
  Txn txn{};
};

struct RangeRequest {
  static constexpr char kTarget[] = "/v1/range";
  using Answer = RangeResult;
  Revision seen = 0;
  Range query{};
  Revision at = 0;
};

struct CatchUpRequest {
  static constexpr char kTarget[] = "/v1/catch-up";
  using Answer = Revision;
};

// Requests compaction of the history. Always refused with AccessDenied, because only the daemons decide how much to
// keep.
struct CompactRequest {
  static constexpr char kTarget[] = "/v1/compact";
  using Answer = Nothing;
  Revision revision = 0;
};

// Polls once for the changes to a key range since revision `from`. The daemon keeps no watch state, so the next poll
// may go to another daemon.
struct ChangesRequest {
  static constexpr char kTarget[] = "/v1/changes";
  struct Answer {
    std::vector<Batch> batches{};  // the earliest matching batches, possibly none
    Revision next = 0;             // the revision at which the next poll should start
  };
  Revision seen = 0;
  Bytes key{}, end{};
  Revision from = 0;
};

// A long poll, answered at the latest when the store has a change at `revision` or later, or after about a second.
struct WaitRequest {
  static constexpr char kTarget[] = "/v1/wait";
  using Answer = Nothing;
  Revision revision = 0;
};

// Acquires the lock `id`, by which others can tell that the client is alive (see store::Owners). The daemon holds it
// until this connection sends a ReleaseRequest or closes.
struct HoldRequest {
  static constexpr char kTarget[] = "/v1/hold";
  using Answer = Nothing;
  std::string id{};
};

struct ReleaseRequest {
  static constexpr char kTarget[] = "/v1/release";
  using Answer = Nothing;
};

struct HeldRequest {
  static constexpr char kTarget[] = "/v1/held";
  using Answer = bool;
  std::string id{};
};

// Asks for the shared time that all machines use for cluster timers.
struct TimeRequest {
  static constexpr char kTarget[] = "/v1/time";
  struct Answer {
    std::int64_t now_ms = 0, utc_offset_ms = 0;
  };
};

// fields() lists the members of each structure in wire order.
inline auto fields(Kv& v) { return std::tie(v.key, v.value, v.create_rev, v.mod_rev, v.version); }
inline auto fields(Guard& v) { return std::tie(v.key, v.end, v.target, v.cmp, v.number, v.value); }
inline auto fields(Put& v) { return std::tie(v.key, v.value); }
inline auto fields(Delete& v) { return std::tie(v.key, v.end); }
inline auto fields(Range& v) { return std::tie(v.key, v.end, v.limit, v.keys_only, v.count_only, v.uncounted); }
inline auto fields(Txn& v) { return std::tie(v.guards, v.then, v.otherwise); }
inline auto fields(DeleteResult& v) { return std::tie(v.deleted); }
inline auto fields(RangeResult& v) { return std::tie(v.kvs, v.count, v.more, v.revision); }
inline auto fields(TxnResult& v) { return std::tie(v.succeeded, v.revision, v.responses); }
inline auto fields(Event& v) { return std::tie(v.type, v.kv, v.before); }
inline auto fields(Batch& v) { return std::tie(v.revision, v.events); }
inline auto fields(TxnRequest& v) { return std::tie(v.seen, v.txn); }
inline auto fields(RangeRequest& v) { return std::tie(v.seen, v.query, v.at); }
inline auto fields(CompactRequest& v) { return std::tie(v.revision); }
inline auto fields(ChangesRequest& v) { return std::tie(v.seen, v.key, v.end, v.from); }
inline auto fields(ChangesRequest::Answer& v) { return std::tie(v.batches, v.next); }
inline auto fields(WaitRequest& v) { return std::tie(v.revision); }
inline auto fields(HoldRequest& v) { return std::tie(v.id); }
inline auto fields(HeldRequest& v) { return std::tie(v.id); }
inline auto fields(TimeRequest::Answer& v) { return std::tie(v.now_ms, v.utc_offset_ms); }

// last_of() returns the greatest valid value of each enumeration, for the decoder's range check.
constexpr auto last_of(Guard::Target) { return Guard::Target::Value; }
constexpr auto last_of(Guard::Cmp) { return Guard::Cmp::Lt; }
constexpr auto last_of(Event::Type) { return Event::Type::Delete; }
constexpr auto last_of(Error) { return from_win32(0xFFFF'FFFF); }

}  // namespace clus::store::remote
