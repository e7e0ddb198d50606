#include "supervisor/cluster_supervisor.hpp"

#include <algorithm>

#include "base/error_names.hpp"
#include "model/catalog/names.hpp"
#include "model/hosting/reports.hpp"
#include "model/state/resources/dll_rows.hpp"

namespace clus::supervisor {

using failover::NodeNumber;

ClusterSupervisor::ClusterSupervisor(Dispatcher& dispatcher, std::string cluster_id)
    : dispatcher_(dispatcher),
      cluster_id_(std::move(cluster_id)),
      hosts_(dispatcher, {[this](const Process& process, const std::string& id, const host::Answer& answer) {
                            if (const auto found = proxies_.find(id); found != proxies_.end())
                              found->second.proxy->fail(process, answer);
                          },
                          [this] { tend_all(); }}) {}

bool ClusterSupervisor::hosts_node(NodeNumber node) const {
  const auto found = setting_.nodes.find(node);
  if (found == setting_.nodes.end() || !found->second.is_up) return false;
  return dispatcher_.settings.plays_all_nodes() ||
         model::name_key(found->second.name) == model::name_key(dispatcher_.settings.machine);
}

ResourceProxy::Place ClusterSupervisor::place_of(const model::DllResource& dll_resource) const {
  if (!hosts_node(dll_resource.node)) return {};
  const auto destination = setting_.nodes.find(dll_resource.destination);
  return {dll_resource.node, setting_.nodes.at(dll_resource.node).name,
          destination != setting_.nodes.end() ? destination->second.name : "", starting_.contains(dll_resource.node)};
}

void ClusterSupervisor::follow(const model::DllResources& changed) {
  if (changed.setting) {
    follow_setting(*changed.setting);
    for (const auto& [id, entry] : proxies_)
      if (!changed.dll_resources.contains(id)) follow_dll_resource(id, std::nullopt);
  }
  for (const auto& [id, dll_resource] : changed.dll_resources) follow_dll_resource(id, dll_resource);
}

// Applies a change of the cluster's nodes or resource types. Kills the resource host processes of a simulated node that
// is down. A real machine keeps its hosts, which are needed to stop the resources.
void ClusterSupervisor::follow_setting(model::Setting setting) {
  const model::Setting before = std::exchange(setting_, std::move(setting));
  for (const auto& [number, node] : before.nodes) {
    if (hosts_node(number)) continue;
    if (dispatcher_.settings.plays_all_nodes() && !setting_.types.empty()) hosts_.kill(number);
    hosts_.let_go(number);
  }
  std::erase_if(started_, [&](const auto& each) {
    return !hosts_node(each.first) || !model::is_among(setting_.types, each.second);
  });
  for (const host::Control& notice : notices_of_nodes(before, setting_, Addressee::Type))
    for (const auto& [node, type] : started_) ask_type(node, type, notice, {});
  for (const host::Control& notice : notices_of_nodes(before, setting_, Addressee::Resource))
    for (const auto& [id, entry] : proxies_) entry.proxy->control(notice);
  start_types();
}

// Sends STARTING_PHASE1 and 2 to each resource type on each supervised node that has not had them. Returns whether any
// were sent. Must be called repeatedly, since an administrator can allow a DLL without any change in the store.
bool ClusterSupervisor::start_types() {
  const std::size_t before = started_.size();
  for (const auto& [number, node] : setting_.nodes)
    for (const std::string& type : setting_.types)
      if (hosts_node(number) && !started_.contains({number, type})) start_type(number, type);
  return started_.size() != before;
}

void ClusterSupervisor::start_type(NodeNumber node, const std::string& type) {
  if (!dispatcher_.settings.launch(type)) return;
  started_.insert({node, type});
  const Notices notices = notices_of_starting();
  for (std::size_t i = 0; i < notices.size(); ++i) starting_.insert(node);
  for (const host::Control& notice : notices) {
    const bool is_first = &notice == &notices.front();
    ask_type(node, type, notice,
             [this, node, is_first, name = setting_.nodes.at(node).name](const model::DllReply& reply) {
               if (is_first && !reply.has_reached_dll) dispatcher_.warn(name + ": " + reply.why);
               starting_.erase(starting_.find(node));
               if (!starting_.contains(node)) tend_all();
             });
  }
}

// Sends a control code to a resource type's DLL on `node`. `replied` is always called later, never from this call.
void ClusterSupervisor::ask_type(NodeNumber node, const std::string& type, const host::Control& control,
                                 const ResourceProxy::Replied& replied) {
  const host::Control asked{control.code, {}, control.room};
  const auto done = [&dispatcher = dispatcher_, weak = weak_from_this(), asked, replied](const host::Answer& answer) {
    dispatcher.post([weak, asked, replied, answer] {
      if (replied && !weak.expired()) replied(reply_of(asked, answer));
    });
  };
  if (!hosts_node(node)) return done({Error::HostNodeNotAvailable, "The node is down. Bring it up first."});
  const auto process = hosts_.find(node, setting_.nodes.at(node).name, type, false);
  if (!process) return done({process.error(), std::string(cause::kept_for(process.error()))});
  (*process)->host->type_control(type, control, done);
}

void ClusterSupervisor::follow_dll_resource(const std::string& id,
                                            const std::optional<model::DllResource>& dll_resource) {
  if (!dll_resource && !proxies_.contains(id)) return;
  Entry& entry = proxies_[id];
  const bool arrives = dll_resource && hosts_node(dll_resource->node) &&
                       (!entry.proxy || entry.proxy->dll_resource().node != dll_resource->node);
  if (arrives) start_types();
  if (!entry.proxy) {
    if (!dll_resource) return;  // an empty entry, left behind when the proxy's constructor threw
    entry.proxy = std::make_shared<ResourceProxy>(dispatcher_, hosts_, id, *dll_resource, [this, id] {
      dispatcher_.write([context = dispatcher_.context, cluster = cluster_id_, id] {
        return note_initialized(context, cluster, id);
      });
    });
  }
  ResourceProxy& proxy = *entry.proxy;
  if (dll_resource) {
    for (host::Control& notice : notices_of_change(proxy.dll_resource(), *dll_resource, setting_))
      proxy.control(std::move(notice));
    proxy.follow(*dll_resource, place_of(*dll_resource));
  } else {
    proxy.leave();
  }
  if (dispatcher_.settings.plays_all_nodes()) carry_out(id, entry);
  proxy.tend();
}

// Makes the resource's DLL follow the stored state: passes on a pending operation, terminates a resource that must not
// run, or reports an online resource that no longer runs. Compares states, so missed events do no harm.
void ClusterSupervisor::carry_out(const std::string& id, Entry& entry) {
  ResourceProxy& proxy = *entry.proxy;
  const model::DllResource& dll_resource = proxy.dll_resource();
  const std::uint32_t number = dll_resource.order.number;
  if (dll_resource.order.is_open()) {
    if (dll_resource.is_held_back || std::exchange(entry.taken, number) == number) return;
    proxy.order(dll_resource.order.task, reporter(id, number), reporter(id, number));
  } else if (!dll_resource.may_run) {
    if (proxy.runs() || proxy.has_order()) proxy.order(failover::Task::Terminate, [](const host::Answer&) {}, {});
  } else if (dll_resource.is_online && !proxy.runs() && std::exchange(entry.reported_lost, number) != number) {
    dispatcher_.write([context = dispatcher_.context, cluster = cluster_id_, id, number] {
      return model::report(context, cluster, id, {number, host::kHostEnded, "Its resource host no longer runs it."});
    });
  }
}

ResourceProxy::Told ClusterSupervisor::reporter(const std::string& id, std::uint32_t order) {
  return [this, id, order](const host::Answer& answer) {
    const model::DllResource& dll_resource = proxies_.at(id).proxy->dll_resource();
    if (answer.status != Error::None && dll_resource.order.number == order && dll_resource.may_run &&
        dispatcher_.settings.tell)
      dispatcher_.settings.tell(place_of(dll_resource).node_name + ": Resource \"" + dll_resource.name +
                                "\" failed with " + error_in_words(answer.status) + ". " + answer.why);
    const failover::Report report{order, answer.status, answer.why};
    dispatcher_.write([context = dispatcher_.context, cluster = cluster_id_, id, report] {
      return model::report(context, cluster, id, report);
    });
  };
}

void ClusterSupervisor::order(const std::string& resource_id, failover::Task task, const ResourceProxy::Told& done,
                              const ResourceProxy::Told& fails) {
  if (task == failover::Task::Start && start_types()) tend_all();
  const auto found = proxies_.find(resource_id);
  if (found == proxies_.end()) {
    if (task != failover::Task::Start) return done({});
    return done({Error::ResourceNotFound, "The machine cannot read the resource. See \"clusnode status\"."});
  }
  found->second.proxy->order(task, done, fails);
  found->second.proxy->tend();
}

void ClusterSupervisor::take_call(const std::string& key, const model::DllCall& call) {
  const auto node = setting_.nodes.find(call.node);
  const bool is_here = dispatcher_.settings.plays_all_nodes() ||
                       (node != setting_.nodes.end() &&
                        model::name_key(node->second.name) == model::name_key(dispatcher_.settings.machine));
  if (!is_here || !calls_.insert(key).second) return;
  const auto replied = [this, key](const model::DllReply& reply) {
    dispatcher_.write([self = shared_from_this(), key, reply] {
      Status stored = reply_to_call(self->dispatcher_.context, self->cluster_id_, key, reply);
      if (const Error error = stored.error(); error == Error::NoSystemResources)
        stored = reply_to_call(self->dispatcher_.context, self->cluster_id_, key,
                               {true, error, std::string(cause::kept_for(error))});
      if (stored) self->calls_.erase(key);
      return stored;
    });
  };
  const host::Control control{call.code, call.input, call.room};
  const auto found = proxies_.find(call.resource_id);
  if (!may_be_posted(control, found != proxies_.end() ? &found->second.proxy->dll_resource() : nullptr))
    return replied({false, Error::InvalidFunction, "Only the cluster sends internal control codes."});
  if (!dispatcher_.settings.plays_all_nodes() && start_types()) tend_all();
  if (call.resource_id.empty()) return ask_type(call.node, call.type, control, replied);
  if (found == proxies_.end()) return replied({false, Error::ResourceNotFound});
  found->second.proxy->control(control, replied);
  found->second.proxy->tend();
}

void ClusterSupervisor::tend_all() {
  for (const auto& [id, entry] : proxies_) {
    ResourceProxy& proxy = *entry.proxy;
    if (!proxy.is_gone()) proxy.follow(proxy.dll_resource(), place_of(proxy.dll_resource()));
    proxy.tend();
  }
}

void ClusterSupervisor::tidy() {
  std::erase_if(proxies_, [](const auto& each) { return each.second.proxy->is_over(); });
  const Millis now_ms = dispatcher_.context.clock.now();
  for (auto& [id, entry] : proxies_) {
    const model::DllResource& dll_resource = entry.proxy->dll_resource();
    const failover::Order order = dll_resource.order;
    if (!entry.proxy->has_order() || dll_resource.is_held_back || order.deadline_ms == 0) continue;
    if (order.deadline_ms - now_ms > model::kHostLead_ms / 2) continue;
    if (std::exchange(entry.prolonged_from, order.deadline_ms) == order.deadline_ms) continue;
    dispatcher_.write([context = dispatcher_.context, cluster = cluster_id_, resource = id, order] {
      return prolong_order(context, cluster, resource, order.number);
    });
  }
}

bool ClusterSupervisor::is_idle() const {
  return starting_.empty() &&
         std::all_of(proxies_.begin(), proxies_.end(), [](const auto& each) { return each.second.proxy->is_idle(); });
}

}  // namespace clus::supervisor
