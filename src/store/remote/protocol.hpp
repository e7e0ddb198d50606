#pragma once
// What a program asks of a daemon. Each request is a POST to its kTarget. The answer has status 200 and begins with an Error. Its
// cause follows, or after Error::None the request's Answer. wire.hpp says how values are written.
//
// Copies of the library stay beside programs for years: a request never changes, and a new form gets a new target.
#include <string>
#include <tuple>
#include <vector>

#include "store/store.hpp"

namespace clus::store::remote {

struct Nothing {};

// `seen` is the newest revision that the program knows of. No daemon answers with an older state.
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

// Is refused with AccessDenied: the daemons alone decide how much history a site keeps.
struct CompactRequest {
  static constexpr char kTarget[] = "/v1/compact";
  using Answer = Nothing;
  Revision revision = 0;
};

// Looks once for a watch. The daemon keeps nothing of it, so the next look may go to another one.
struct ChangesRequest {
  static constexpr char kTarget[] = "/v1/changes";
  struct Answer {
    std::vector<Batch> batches{};  // the first ones; empty: there are none
    Revision next = 0;             // the first revision that was not looked at
  };
  Revision seen = 0;
  Bytes key{}, end{};
  Revision from = 0;
};

// Is answered when there is a change of this revision or a later one, or after a second.
struct WaitRequest {
  static constexpr char kTarget[] = "/v1/wait";
  using Answer = Nothing;
  Revision revision = 0;
};

// The owner is held until a ReleaseRequest comes over the same connection, or that ends.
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

// Asks for the time of the site.
struct TimeRequest {
  static constexpr char kTarget[] = "/v1/time";
  struct Answer {
    std::int64_t now_ms = 0, utc_offset_ms = 0;
  };
};

// The members of each structure, in the order in which they travel.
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

// The greatest value of each enumeration.
constexpr auto last_of(Guard::Target) { return Guard::Target::Value; }
constexpr auto last_of(Guard::Cmp) { return Guard::Cmp::Lt; }
constexpr auto last_of(Event::Type) { return Event::Type::Delete; }
constexpr auto last_of(Error) { return from_win32(0xFFFF'FFFF); }

}  // namespace clus::store::remote
