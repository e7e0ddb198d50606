// Requests to a daemon: the first byte chooses the target, and the rest is the body. Any body is refused or has one
// meaning. No transaction that the daemon lets through changes its own keys, and its way to read gives what the store does.
#include "input.hpp"
#include "node/access/rights.hpp"
#include "service/read_limit.hpp"
#include "store/open.hpp"
#include "store/remote/wire.hpp"
#include "store/rules.hpp"

using clus::fuzz::require;
using namespace clus;
using namespace clus::store;
using namespace clus::store::remote;

namespace {

Opened small_site() {
  Opened site = open_memory();
  Txn fill;
  for (const char* key : {"a", "b", "c/1/a", "c/1/b", "c/2/a", "owners", "owners/", "owners/1", "owners0", "seq",
                          "site", "site.", "site/", "site/keeper", "site/\xFF", "site0", "\xFF"})
    fill.then.emplace_back(Put{key, key});
  require(static_cast<bool>(site.store->txn(fill)), "the store takes its keys");
  return site;
}

std::vector<Kv> keys_of_daemons(Store& store) {
  std::vector<Kv> rows = store.range({Bytes(kNoEnd), Bytes(kNoEnd)})->kvs;
  std::erase_if(rows, [](const Kv& row) {
    return row.key != "site" && !row.key.starts_with("site/") && !row.key.starts_with("owners/");
  });
  return rows;
}

void run_reads(Store& store, const Txn& reads) {
  const auto limited = read_within_limit(store, reads), direct = store.txn(reads);
  require(limited.error() == direct.error(), "reads fail as the store lets them");
  require(!direct || to_wire(*limited) == to_wire(*direct), "reads give what the store gives");
}

void run(const Txn& txn) {
  const Opened site = small_site();
  if (!writes(txn) && txn.guards.empty()) return run_reads(*site.store, txn);
  require(!node::check_may_change(node::Role::Reader, txn), "a reader changes nothing");
  if (!node::check_may_change(node::Role::Administrator, txn) || !check_overlap(txn)) return;
  const std::vector<Kv> before = keys_of_daemons(*site.store);
  (void)site.store->txn(txn);
  require(keys_of_daemons(*site.store) == before, "the keys of the daemons stay as they are");
}

template <class Request>
void decode(const std::string& body) {
  const auto request = from_wire<Request>(body, kMaxOps);
  if (!request) return;
  const std::string canonical = to_wire(*request);
  require(canonical.size() <= body.size(), "a request has no more than its bytes hold");
  const auto again = from_wire<Request>(canonical, kMaxOps);
  require(again && to_wire(*again) == canonical, "it means the same when it is written again");
  if constexpr (std::is_same_v<Request, TxnRequest>) run(request->txn);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  // The seeds rely on this order.
  constexpr void (*kTargets[])(const std::string&) = {
      decode<TxnRequest>,  decode<RangeRequest>, decode<CatchUpRequest>, decode<CompactRequest>, decode<ChangesRequest>,
      decode<WaitRequest>, decode<HoldRequest>,  decode<ReleaseRequest>, decode<HeldRequest>,    decode<TimeRequest>};
  fuzz::Input input(data, size);
  const auto target = kTargets[input.below(std::size(kTargets))];
  target(input.rest());
  return 0;
}
