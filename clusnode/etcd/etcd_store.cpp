#include "store/etcd/etcd_store.hpp"

#include <algorithm>
#include <atomic>

#include "store/contain.hpp"
#include "store/etcd/etcd_owners.hpp"
#include "store/etcd/members.hpp"
#include "store/etcd/messages.hpp"
#include "store/etcd/read_buffer.hpp"
#include "store/etcd/watch.hpp"
#include "store/rules.hpp"

namespace clus::store {
namespace {

using namespace etcd;

class EtcdStore final : public Store {
 public:
  explicit EtcdStore(std::shared_ptr<Members> members) : members_(std::move(members)) {}

  Result<TxnResult> txn(const Txn& txn) override {
    const bool changes = writes(txn);
    return contain(changes ? Error::OutcomeUnknown : Error::NoSystemResources, [&]() -> Result<TxnResult> {
      if (const Status valid = check(txn); !valid) return valid.error();
      if (txn.then.empty() && txn.otherwise.empty()) return compare(txn);
      const auto reply = members_->ask_for(TxnRequest{txn}, !changes);
      if (!reply) return reply.error();
      auto answer = txn_answer(txn, reply->body, reply->format);
      if (!answer) return changes ? Error::OutcomeUnknown : Error::ReadFault;
      if (has_inflated_buffers(*answer)) shrinker_.start(members_->all());
      return answer;
    });
  }

  bool has_local_log() const noexcept override { return false; }

  Result<RangeResult> range(const Range& query, Revision at) override {
    if (query.key.empty()) return Error::InvalidParameter;
    if (at < 0) return Error::InvalidData;
    return contain(Error::NoSystemResources, [&]() -> Result<RangeResult> {
      auto answer = members_->range(query, at);
      if (!answer || at == 0) return answer;
      // Fail unless the preceding revision is readable too, because compact() leaves one extra revision in etcd, which
      // must count as compacted.
      if (at > 1) {
        const auto before = members_->range({.key = query.key, .count_only = true}, at - 1);
        if (!before) return before.error();
      }
      answer->revision = at;
      return answer;
    });
  }

  Result<std::unique_ptr<Watch>> watch(Bytes key, Bytes end, Revision from) override {
    return make_watch(std::move(key), std::move(end), from, true);
  }

  // Watches all keys without their previous values, which etcd reads key by key, very slowly for large transactions.
  Result<std::unique_ptr<Watch>> follow(Revision from) override {
    return make_watch(Bytes(kNoEnd), Bytes(kNoEnd), from, false);
  }

  // Compacts etcd, but keeps one revision more than requested, which watches need for the previous values.
  Status compact(Revision revision) override {
    return contain(Error::NoSystemResources, [&]() -> Status {
      const auto newest = members_->revision();
      if (!newest) return newest.error();
      if (revision > *newest) return Error::InvalidData;
      if (revision <= 2) return {};
      const auto body = members_->ask("/v3/kv/compaction", compaction_request(revision - 1), true);
      return body.error() == Error::InvalidData ? Status{} : body.error();  // InvalidData: already compacted
    });
  }

  std::uint64_t change_count() const noexcept override {
    const auto newest = contain(Error::NoSystemResources, [&] { return members_->revision(); });
    if (newest) return static_cast<std::uint64_t>(*newest);
    return ~std::uint64_t{0} - unknown_++;  // on failure, a new value each time, so that callers assume a change
  }

 private:
  Result<std::unique_ptr<Watch>> make_watch(Bytes key, Bytes end, Revision from, bool with_before) {
    if (key.empty() || from < 0) return Error::InvalidParameter;
    return contain(Error::NoSystemResources, [&]() -> Result<std::unique_ptr<Watch>> {
      if (from == 0) {
        const auto newest = members_->revision();
        if (!newest) return newest.error();
        from = *newest + 1;
      }
      return std::unique_ptr<Watch>(
          std::make_unique<EtcdWatch>(members_, std::move(key), std::move(end), from, with_before));
    });
  }

  // Evaluates a transaction that has only guards. Adds a dummy read, without which a member would answer from its local
  // state instead of asking a majority.
  Result<TxnResult> compare(const Txn& guards) {
    const Op read = Range{.key = Bytes(1, '\0'), .count_only = true};
    auto result = txn({.guards = guards.guards, .then = {read}, .otherwise = {read}});
    if (result) result->responses.clear();
    return result;
  }

  const std::shared_ptr<Members> members_;
  mutable std::atomic<std::uint64_t> unknown_{0};
  BufferShrinker shrinker_;
};

}  // namespace

Opened open_etcd(const std::shared_ptr<Members>& members) {
  Opened opened;
  opened.store = std::make_unique<EtcdStore>(members);
  opened.owners = make_owners(members);
  return opened;
}

Opened open_etcd(std::vector<net::Address> members, std::chrono::milliseconds longest) {
  return open_etcd(std::make_shared<Members>(std::move(members), Timing{.longest = longest}));
}

}  // namespace clus::store
