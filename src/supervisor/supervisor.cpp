#include "supervisor/supervisor.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <thread>
#include <vector>

#include "base/sleep.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "supervisor/cluster_supervisor.hpp"
#include "supervisor/past_store.hpp"

namespace clus::supervisor {
namespace {

using Steady = std::chrono::steady_clock;

constexpr Millis kRound_ms = 250;  // longest wait between two rounds of the supervisor's loop
constexpr std::chrono::seconds kLastWords{2};
constexpr int kMostBehind = 10'000;  // a backlog of this many store revisions is dropped for a full reread

// Returns the ID of the cluster that a store key belongs to, or an empty string for other keys.
std::string cluster_at(const std::string& key) {
  if (key.starts_with(model::keys::kClusters)) return key.substr(model::keys::kClusters.size());
  const std::size_t first = key.find('/') + 1;
  std::string id = key.substr(first, key.find('/', first) - first);
  return key.starts_with(model::keys::all_of_cluster(id)) ? id : std::string();
}

}  // namespace

class Supervisor::Loop {
 public:
  Loop(model::Context context, Settings settings)
      : dispatcher_(context, std::move(settings)), thread_([this] { run(); }) {}

  ~Loop() {
    dispatcher_.post([this] { end_ = Steady::now() + kLastWords; });
    thread_.join();
  }

  void order(const std::string& cluster_id, const std::string& resource_id, failover::Task task, Told done,
             Told fails) {
    dispatcher_.post([this, cluster_id, resource_id, task, done = std::move(done), fails = std::move(fails)] {
      supervisor_of(cluster_id).order(resource_id, task, done, fails);
    });
  }

 private:
  // The thread's main loop. Posted work may depend on a change in the store, so each round applies the store's changes
  // before it runs that work.
  void run() {
    while (!has_ended()) {
      const std::deque<Dispatcher::Work> posted = dispatcher_.take_posted();
      if (!follow_changes(0)) read_all();
      for (const Dispatcher::Work& work : posted) work();
      tidy();
      dispatcher_.flush();
      const Millis wait_ms = settle();
      if (dispatcher_.watch() == nullptr)
        sleep_us(std::int64_t{1'000} * kRound_ms);
      else if (posted.empty() && !follow_changes(wait_ms))
        dispatcher_.set_watch(nullptr);
    }
    leave();
  }

  bool has_ended() const {
    const auto is_idle = [](const auto& each) { return each.second->is_idle(); };
    return end_ && (Steady::now() >= *end_ || std::all_of(clusters_.begin(), clusters_.end(), is_idle));
  }

  ClusterSupervisor& supervisor_of(const std::string& cluster_id) {
    auto& cluster_supervisor = clusters_[cluster_id];
    if (!cluster_supervisor) cluster_supervisor = std::make_shared<ClusterSupervisor>(dispatcher_, cluster_id);
    return *cluster_supervisor;
  }

  model::Context context_of(PastStore& past) const {
    return {past, dispatcher_.context.random, dispatcher_.context.clock};
  }

  // Applies the store's changes in order, waiting up to `wait_ms` for the first. Returns true once caught up, or false
  // if the caller must reread the whole state.
  bool follow_changes(Millis wait_ms) {
    for (int count = 0; dispatcher_.watch() != nullptr && count < kMostBehind; ++count) {
      const auto batch = dispatcher_.watch()->next(std::exchange(wait_ms, 0));
      if (!batch) return batch.error() == Error::WaitTimeout;
      std::map<std::string, std::vector<store::Event>> changes;
      for (const store::Event& event : batch->events)
        if (std::string id = cluster_at(event.kv.key); !id.empty()) changes[std::move(id)].push_back(event);
      for (const auto& [id, events] : changes)
        if (!follow_cluster(id, events, batch->revision)) return false;
    }
    return false;
  }

  bool follow_cluster(const std::string& id, const std::vector<store::Event>& events, store::Revision revision) {
    const std::string row = model::keys::cluster(id),
                      types = model::keys::reg_objects(id, model::ObjectKind::ResourceType);
    const bool may_have_new_types = std::any_of(events.begin(), events.end(), [&](const store::Event& event) {
      return event.kv.key == row || event.kv.key.starts_with(types);
    });
    if (may_have_new_types) adopt(id);
    if (!may_have_new_types && !clusters_.contains(id)) return true;
    PastStore past(dispatcher_.context.store, revision);
    if (!take(id, model::read_dll_resources(context_of(past), id, dispatcher_.settings.reach(), events))) return false;
    const std::string calls = model::prefix_of_dll_calls(id);
    for (const store::Event& event : events)
      if (event.kv.key.starts_with(calls)) take_call(id, event.kv);
    return true;
  }

  // Reads all clusters, and starts a new watch. Used at startup, and whenever the watch fails or falls too far behind.
  void read_all() {
    dispatcher_.set_watch(nullptr);
    store::Store& store = dispatcher_.context.store;
    const store::Generation generation = store.generation();
    const auto rows = store.range(store::below(std::string(model::keys::kClusters)));
    if (!rows) return;
    PastStore past(store, rows->revision);
    std::set<std::string> ids;
    for (const store::Kv& row : rows->kvs) ids.insert(cluster_at(row.key));
    for (const auto& [id, cluster_supervisor] : clusters_) ids.insert(id);
    for (const std::string& id : ids) {
      adopt(id);
      const auto calls = past.range(store::below(model::prefix_of_dll_calls(id)));
      if (!calls || !take(id, model::read_dll_resources(context_of(past), id, dispatcher_.settings.reach()))) return;
      for (const store::Kv& call : calls->kvs) take_call(id, call);
    }
    const store::Bytes all(1, '\0');
    auto watch = store.watch(all, all, rows->revision + 1);
    if (watch && store.generation() == generation) dispatcher_.set_watch(*std::move(watch));
  }

  // Passes the DLL resources that were read to their cluster's supervisor. Returns false if the read failed, except for
  // a corrupt cluster, which is skipped so that it does not block the others.
  bool take(const std::string& cluster_id, const Result<model::DllResources>& dll_resources) {
    if (!dll_resources) return dll_resources.error() == Error::DatabaseCorrupt;
    if (clusters_.contains(cluster_id) || (dll_resources->setting && !dll_resources->setting->types.empty()))
      supervisor_of(cluster_id).follow(*dll_resources);
    return true;
  }

  void take_call(const std::string& cluster_id, const store::Kv& kv) {
    const auto call = model::call_in(model::decode(kv.value).value_or(model::Record{}));
    if (call && clusters_.contains(cluster_id)) supervisor_of(cluster_id).take_call(kv.key, *call);
  }

  // Takes over the cluster's resource types whose DLLs this supervisor runs. A type that is created as a registry key
  // is not assigned to a supervisor otherwise.
  void adopt(const std::string& cluster_id) {
    if (!dispatcher_.settings.plays_all_nodes()) return;
    dispatcher_.write([this, cluster_id] {
      return hand_to_dlls(dispatcher_.context, cluster_id, dispatcher_.settings.offer, model::MissingTypes::Stay);
    });
  }

  void tidy() {
    if (Steady::now() < next_tidy_) return;
    next_tidy_ = Steady::now() + std::chrono::milliseconds(kRound_ms);
    for (const auto& [id, cluster_supervisor] : clusters_) cluster_supervisor->tidy();
    std::erase_if(clusters_, [](const auto& each) { return each.second->is_over(); });
  }

  // Applies the clusters' due timers, so that a resource restart need not wait for a program's next API call. Returns
  // how long the loop may sleep.
  Millis settle() {
    Millis wait_ms = kRound_ms;
    if (!dispatcher_.settings.settle) return wait_ms;
    for (const auto& [id, cluster_supervisor] : clusters_)
      if (const Millis due_ms = dispatcher_.settings.settle(id); due_ms != 0)
        wait_ms = std::clamp<Millis>(due_ms - dispatcher_.context.clock.now(), 1, wait_ms);
    return wait_ms;
  }

  // Shuts down: marks the DLL resources of simulated clusters as failed, and ends all resource hosts, in parallel
  // because each may be slow to exit.
  void leave() {
    std::vector<std::shared_ptr<Process>> processes;
    for (const auto& [id, cluster_supervisor] : clusters_) {
      if (dispatcher_.settings.plays_all_nodes())
        (void)supervisor_has_left(dispatcher_.context, id, dispatcher_.settings.offer.supervisor);
      for (auto& process : cluster_supervisor->processes()) processes.push_back(std::move(process));
    }
    std::vector<std::thread> endings;
    endings.reserve(processes.size());
    for (const auto& process : processes) endings.emplace_back([process] { process->host.reset(); });
    for (std::thread& each : endings) each.join();
  }

  Dispatcher dispatcher_;
  // The supervisor of each cluster that uses resource DLLs, by cluster ID.
  std::map<std::string, std::shared_ptr<ClusterSupervisor>> clusters_;
  Steady::time_point next_tidy_{};
  std::optional<Steady::time_point> end_{};
  std::thread thread_;
};

Supervisor::Supervisor(model::Context context, Settings settings)
    : loop_(std::make_unique<Loop>(context, std::move(settings))) {}

Supervisor::~Supervisor() = default;

void Supervisor::order(const std::string& cluster_id, const std::string& resource_id, failover::Task task, Told done,
                       Told fails) {
  loop_->order(cluster_id, resource_id, task, std::move(done), std::move(fails));
}

}  // namespace clus::supervisor
