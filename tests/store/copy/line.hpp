#pragma once
// The way to an origin, as a daemon has it over the network: it can be cut, and lead to another store afterwards.
#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <thread>
#include <utility>

#include "store/store.hpp"

namespace clus::store::test {

class Line final : public Store {
 public:
  explicit Line(Store& end) : end_(&end) {}

  void cut() { is_cut_ = true; }
  void heal() { is_cut_ = false; }
  void hold_watches() { is_held_ = true; }  // they hear nothing until they go on
  void let_watches_go_on() { is_held_ = false; }
  void lead_to(Store& end) { end_ = &end; }  // watches that are open go on with the old one, and hear nothing more

  Result<TxnResult> txn(const Txn& txn) override {
    if (is_cut_) return Error::Unavailable;
    return end()->txn(txn);
  }
  Result<RangeResult> range(const Range& query, Revision at) override {
    if (is_cut_) return Error::Unavailable;
    return end()->range(query, at);
  }
  Result<std::unique_ptr<Watch>> watch(Bytes key, Bytes end, Revision from) override {
    if (is_cut_) return Error::Unavailable;
    auto watch = this->end()->watch(std::move(key), std::move(end), from);
    if (!watch) return watch;
    return std::unique_ptr<Watch>(std::make_unique<LineWatch>(*this, *std::move(watch)));
  }
  Status compact(Revision revision) override { return end()->compact(revision); }
  std::uint64_t change_count() const noexcept override { return end()->change_count(); }

 private:
  class LineWatch final : public Watch {
   public:
    LineWatch(const Line& line, std::unique_ptr<Watch> watch) : line_(line), watch_(std::move(watch)) {}
    Result<Batch> next(std::int64_t timeout_ms) override {
      if (line_.is_cut_) return Error::Unavailable;
      if (!heard_) {
        auto batch = watch_->next(timeout_ms);
        if (!batch) return batch;
        heard_ = *std::move(batch);
      }
      if (!line_.is_held_) return *std::exchange(heard_, std::nullopt);
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
      return Error::WaitTimeout;
    }
    void interrupt() override { watch_->interrupt(); }
    void cancel() override { watch_->cancel(); }

   private:
    const Line& line_;
    const std::unique_ptr<Watch> watch_;
    std::optional<Batch> heard_;
  };

  Store* end() const { return end_; }

  std::atomic<Store*> end_;
  std::atomic<bool> is_cut_{false}, is_held_{false};
};

}  // namespace clus::store::test
