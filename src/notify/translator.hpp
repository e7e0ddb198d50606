#pragma once
// Turns the batches of one cluster into events, each batch once for all ports that share it.
#include <atomic>
#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/sync.hpp"
#include "notify/interest.hpp"
#include "notify/paths.hpp"
#include "notify/translate.hpp"

namespace clus::notify {

// What one transaction has done.
struct Step {
  store::Revision revision = 0;  // after which the events are of the past
  std::vector<Event> events;     // may be none
  bool destroyed = false;        // the last step
  bool lost = false;             // events are missing in front of it, which its only one says
  bool is_replaced = false;      // the first step in another generation of the store, whose revisions may be lower
  std::vector<Event> missed{};   // have happened while the connection of the port was refused
};

// For any number of threads.
class Translator {
 public:
  Translator(store::Store& store, store::Generation generation, Mirror mirror);

  bool is_of(const store::Store& store, const std::string& cluster_id, Detail detail) const;

  store::Revision beginning() const { return beginning_; }  // at which it was loaded
  store::Generation generation() const { return generation_; }

  // Returns the revision up to which it knows the cluster. Nothing: it translates no further batch.
  std::optional<store::Revision> position();

  // Batches that it translates from now on have these events, too.
  void widen(Interest interest);

  // Returns the step of a batch, which is the first one after revision `after`. Returns null if it has not come so far,
  // has gone on too far, or has left out some of the `interest`. `is_shared`: others may ask for this step much later.
  std::shared_ptr<const Step> step_of(const store::Batch& batch, store::Revision after, Interest interest,
                                      bool is_shared);

  Event event_of_end();
  Event event_of_loss();

 private:
  struct Kept {
    std::shared_ptr<const Step> step;
    Interest interest;
  };

  std::shared_ptr<const Step> translate_next(const store::Batch& batch, Interest interest);
  void keep(Kept kept, bool is_shared);

  const store::Store* const store_;
  const std::string cluster_id_;
  const Detail detail_;
  const store::Generation generation_;
  const store::Revision beginning_;
  std::atomic<bool> with_registry_{false}, with_derived_{false};

  Mutex mutex_;  // of everything below
  Mirror mirror_;
  DerivedValues derived_;
  Paths paths_;
  store::Revision position_;
  bool has_ended_ = false;  // the cluster is gone, or a batch could not be finished
  std::deque<Kept> kept_;   // the last steps, in their order
  std::size_t kept_events_ = 0;
};

// The translators that the ports of a process hold. For any number of threads.
class Translators {
 public:
  // Makes a new one. For errors and `at` see Mirror::load().
  Result<std::shared_ptr<Translator>> load(store::Store& store, const std::string& cluster_id, Interest interest,
                                           store::Revision at);

  // Returns the translators of the store's current generation that somebody holds, the oldest first.
  std::vector<std::shared_ptr<Translator>> find(const store::Store& store, const std::string& cluster_id,
                                                Detail detail);

 private:
  Mutex mutex_;
  std::vector<std::weak_ptr<Translator>> all_;
};

}  // namespace clus::notify
