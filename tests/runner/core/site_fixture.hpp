#pragma once
// A store in which tests open, renew and close shifts.
#include <gtest/gtest.h>

#include "model/ground/keys.hpp"
#include "runner/core/tenure.hpp"
#include "store/open.hpp"

namespace clus::runner::test {

inline constexpr Millis kHold_ms = 5'000;

class ShiftsTest : public testing::Test {
 protected:
  store::RangeResult row(const std::string& key) { return *store_->range({.key = key}); }
  store::TxnResult apply(const store::Txn& txn) { return *store_->txn(txn); }

  Tenure open(const std::string& machine, Millis now_ms = 0) {
    Tenure tenure(machine, "shift-" + std::to_string(++count_));
    const auto last = row(model::keys::shift(machine)).kvs;
    const auto opening = tenure.opening(last.empty() ? 0 : last.front().mod_rev, now_ms, kHold_ms);
    tenure.hear(opening, apply(opening.txn), now_ms);
    return tenure;
  }

  void renew(Tenure& tenure, Millis now_ms, Millis hold_ms = kHold_ms) {
    const auto renewal = tenure.renewal(now_ms, hold_ms);
    tenure.hear(renewal, apply(renewal.txn), now_ms);
  }

  bool is_open(const std::string& machine) {
    return model::decode_shift(row(model::keys::shift(machine)).kvs.at(0).value)->is_open;
  }

  const std::unique_ptr<store::Store> store_ = store::open_memory().store;
  int count_ = 0;
};

}  // namespace clus::runner::test
