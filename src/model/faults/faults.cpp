#include "model/faults/faults.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/cause.hpp"
#include "base/contains.hpp"
#include "base/text.hpp"
#include "faults/words.hpp"
#include "model/catalog/names.hpp"
#include "model/faults/follow.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/settle.hpp"
#include "model/state/faults/fault_history.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "model/state/resources/real_rows.hpp"
#include "model/state/resources/virtual_disks.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

using faults::Fault;
using faults::Kind;

constexpr char kLastNumber[] = "Last";

struct FaultSubject {
  Kind kind;
  ObjectKind object;
  const char* word;
  Error not_found;
};
constexpr FaultSubject kSubjects[] = {{Kind::Resource, ObjectKind::Resource, "resource", Error::ResourceNotFound},
                                      {Kind::Interface, ObjectKind::Interface, "interface", Error::InterfaceNotFound},
                                      {Kind::Network, ObjectKind::Network, "network", Error::NetworkNotFound}};

const FaultSubject* subject_of(const Fault& fault) {
  const auto* found = std::find_if(std::begin(kSubjects), std::end(kSubjects),
                                   [&](const FaultSubject& each) { return each.kind == fault.kind; });
  return found == std::end(kSubjects) ? nullptr : found;
}

Error refuse_unknown(Error error, const FaultTarget& target, const std::string& word, const std::string& name) {
  return cause::keep(error, "Cluster " + target.name + " has no " + word + " \"" + printable(name) + "\".");
}

Error refuse_missing_cluster(const FaultTarget& target) {
  return cause::keep(Error::RpcServerUnavailable, "There is no cluster " + target.name + ".");
}

// Checks only the syntax of the fault's node names, for nodes that may not have joined the cluster yet.
Status check_future_nodes(const Fault& fault) {
  for (const std::string& name : fault.nodes)
    if (std::string reason; !check_name(name, reason))
      return cause::keep(Error::InvalidName, "Invalid node name \"" + printable(name) + "\": " + reason + ".");
  return {};
}

// Looks up the fault's target and nodes in the cluster. Sets the target's ID, and normalizes the spelling of the names.
Status resolve_names(Transaction& tx, const FaultTarget& target, Fault& fault) {
  if (target.cluster_id.empty()) return check_future_nodes(fault);
  if (const FaultSubject* const subject = subject_of(fault)) {
    const auto object = find_object(tx, target.cluster_id, subject->object, fault.name);
    if (!object) return refuse_unknown(subject->not_found, target, subject->word, fault.name);
    fault.id = object->name;
    fault.name = object->text("Name");
  } else if (fault.kind == Kind::Type) {
    const bool is_plain = fault.name.find('\\') == std::string::npos;
    const auto type =
        is_plain ? tx.read(keys::reg_object(target.cluster_id, ObjectKind::ResourceType, fault.name)) : std::nullopt;
    if (!type) return refuse_unknown(Error::ResourceTypeNotFound, target, "resource type", fault.name);
    fault.name = type->name;
  }
  if (fault.nodes.empty()) return {};
  if (faults::is_of_create(fault) || (fault.kind == Kind::Phase && fault.name == faults::kAdd))
    return check_future_nodes(fault);
  const auto nodes = tx.list(keys::reg_objects(target.cluster_id, ObjectKind::Node));
  for (std::string& name : fault.nodes) {
    const auto is_it = [&](const auto& node) { return same_name(node.second.text("NodeName"), first_label(name)); };
    const auto node = std::find_if(nodes.begin(), nodes.end(), is_it);
    if (node == nodes.end()) return refuse_unknown(Error::NodeNotFound, target, "node", name);
    name = node->second.text("NodeName");
  }
  return {};
}

// Rejects a fault that targets a real resource, resource type or network, because it would have no effect there.
Status check_simulated(Transaction& tx, const FaultTarget& target, const Fault& fault) {
  if (target.cluster_id.empty() || !is_real(tx, target.cluster_id)) return {};
  const auto refuse = [](const std::string& what, const std::string& remedy) {
    return cause::keep(Error::InvalidRequest, what + ", and faults apply only to simulated objects. " + remedy);
  };
  const std::string by_hand = "\"clusctl resource fail\" fails a real resource.";
  if (faults::takes_down(fault.kind))
    return refuse("The networks of cluster " + target.name + " are real", "Take the link down on the machine.");
  const auto with_dlls = tx.read(keys::cluster(target.cluster_id)).value_or(Record{}).list(kDllTypes);
  if (fault.kind == Kind::Type && (is_real_type(fault.name) || is_among(with_dlls, fault.name)))
    return refuse("Resources of type \"" + fault.name + "\" are real in cluster " + target.name, by_hand);
  const auto row =
      fault.kind == Kind::Resource ? tx.read(keys::run_resource(target.cluster_id, fault.id)) : std::nullopt;
  if (row && is_real_resource(*row)) return refuse("Resource \"" + fault.name + "\" is real", by_hand);
  return {};
}

Status check_has_path(Transaction& tx, const FaultTarget& target, const Fault& fault) {
  if (fault.step != faults::Step::Path) return {};
  const std::string type =
      fault.kind == Kind::Type
          ? fault.name
          : tx.read(keys::reg_resource(target.cluster_id, fault.id)).value_or(Record{}).text("Type");
  if (same_name(type, kDiskType)) return {};
  return cause::keep(Error::InvalidParameter, "Only a Physical Disk has a path to lose, and not a " + type + ".");
}

std::uint32_t take_number(Transaction& tx) {
  Record row = tx.read(std::string(keys::kLastFault)).value_or(Record{});
  row.set_number(kLastNumber, row.number(kLastNumber) + 1);
  tx.write(std::string(keys::kLastFault), row);
  return row.number(kLastNumber);
}

// Checks that a cleared fault can be added again under its old number. That number must have been issued earlier for
// the same kind of fault, and must not be in use in the cluster.
Status check_restorable(Transaction& tx, const FaultTarget& target, const Fault& fault) {
  const auto refuse = [&](const char* why) {
    return cause::keep(Error::InvalidParameter,
                       "Fault " + std::to_string(fault.number) + " cannot be restored: " + why);
  };
  if (fault.number > tx.read(std::string(keys::kLastFault)).value_or(Record{}).number(kLastNumber))
    return refuse("no fault has had this number.");
  const auto has_number = [&](StoredFaults stored) {
    return std::ranges::count(stored.all(), fault.number, &Fault::number) != 0;
  };
  if (has_number(StoredFaults::of_create(tx, target.name)) ||
      (!target.cluster_id.empty() && has_number(StoredFaults(tx, target.cluster_id))))
    return refuse("it is still stored.");
  const auto original = fault_as_added(tx, fault.number);
  if (original && (original->kind != fault.kind || original->step != fault.step))
    return refuse("this number belongs to another fault.");
  return {};
}

std::vector<std::string> scopes_of(const FaultTarget& target) {
  if (target.cluster_id.empty()) return {std::string(keys::kSeq)};
  return {std::string(keys::kSeq), keys::seq(target.cluster_id)};
}

// Runs `body`, which modifies a cluster's injected faults, in a transaction. Then performs any resulting failovers or
// other group changes.
Status change_faults(Context context, const FaultTarget& target, const std::function<Status(Transaction&)>& body) {
  if (target.cluster_id.empty()) return run(context, scopes_of(target), body);
  const Status changed = run(context, scopes_of(target), [&](Transaction& tx) -> Status {
    const auto cluster = standing_cluster(tx, target.cluster_id);
    if (cluster.error() == Error::InvalidState)
      return cause::keep(Error::InvalidState,
                         "Cluster " + target.name + " is still being created. Change its faults after that.");
    return cluster ? body(tx) : refuse_missing_cluster(target);
  });
  return and_settle(changed, context, target.cluster_id);
}

}  // namespace

Result<std::uint32_t> add_fault(Context context, const FaultTarget& target, const Fault& asked) {
  const bool is_of_create = faults::is_of_create(asked) || target.cluster_id.empty();
  if (faults::is_state(asked) && target.cluster_id.empty()) return refuse_missing_cluster(target);
  Fault fault;
  const Status added = change_faults(context, target, [&](Transaction& tx) -> Status {
    fault = asked;  // on a retry, discard the names that the previous attempt resolved, which may be stale
    if (const Status resolved = resolve_names(tx, target, fault); !resolved) return resolved;
    if (const Status simulated = check_simulated(tx, target, fault); !simulated) return simulated;
    if (const Status has_path = check_has_path(tx, target, fault); !has_path) return has_path;
    StoredFaults stored = is_of_create ? StoredFaults::of_create(tx, target.name) : StoredFaults(tx, target.cluster_id);
    std::vector<Fault> all = stored.all();
    if (all.size() >= kMostFaults)
      return cause::keep(Error::NoSystemResources,
                         "A cluster has at most " + std::to_string(kMostFaults) + " faults. Clear some first.");
    if (asked.number == 0) {
      fault.number = take_number(tx);
      begin_fault_history(tx, fault);
      // No operation triggers a lasting fault, such as a network outage, so count it as triggered once now.
      if (faults::is_state(fault)) count_fault_hit(tx, fault.number);
    } else if (const Status restorable = check_restorable(tx, target, fault); !restorable) {
      return restorable;
    }
    all.insert(std::ranges::upper_bound(all, fault.number, {}, &Fault::number), fault);
    stored.replace(std::move(all));
    if (!is_of_create) follow_faults(tx, context, target.cluster_id, {fault});
    tx.log_when_done(target.name + ": Fault " + std::to_string(fault.number) +
                     (asked.number == 0 ? " is added: " : " is restored: ") + faults::describe(fault) + ".");
    return {};
  });
  if (!added) return added.error();
  return fault.number;
}

Result<std::vector<Fault>> list_faults(Context context, const FaultTarget& target) {
  std::vector<Fault> all;
  const Status read = inspect(context, scopes_of(target), [&](Transaction& tx) -> Status {
    all = StoredFaults::of_create(tx, target.name).all();
    if (target.cluster_id.empty()) return {};
    StoredFaults stored(tx, target.cluster_id);
    for (Fault fault : stored.all()) {
      const FaultSubject* const subject = subject_of(fault);
      const auto object = subject && !fault.id.empty()
                              ? tx.read(keys::reg_object(target.cluster_id, subject->object, fault.id))
                              : std::nullopt;
      if (object) fault.name = object->text("Name");
      all.push_back(std::move(fault));
    }
    return {};
  });
  if (!read) return read.error();
  std::sort(all.begin(), all.end(), [](const Fault& a, const Fault& b) { return a.number < b.number; });
  return all;
}

Status clear_faults(Context context, const FaultTarget& target, const std::vector<std::uint32_t>& numbers) {
  return change_faults(context, target, [&](Transaction& tx) -> Status {
    const auto is_meant = [&](const Fault& fault) { return numbers.empty() || contains(numbers, fault.number); };
    std::vector<Fault> cleared = StoredFaults::of_create(tx, target.name).remove(is_meant);
    if (!target.cluster_id.empty()) {
      const std::vector<Fault> own = StoredFaults(tx, target.cluster_id).remove(is_meant);
      follow_faults(tx, context, target.cluster_id, own);
      cleared.insert(cleared.end(), own.begin(), own.end());
    }
    for (const std::uint32_t number : numbers)
      if (std::none_of(cleared.begin(), cleared.end(), [&](const Fault& fault) { return fault.number == number; }))
        return cause::keep(Error::NotFound, "Cluster " + target.name + " has no fault " + std::to_string(number) +
                                                ". It may have been consumed.");
    for (const Fault& fault : cleared)
      tx.log_when_done(target.name + ": Fault " + std::to_string(fault.number) + " is cleared.");
    return {};
  });
}

Status release_operation(Context context, const FaultTarget& target, const std::string& resource, Error status) {
  context.only_looks = true;
  return change_conditions(context, target.cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    const auto object = find_object(tx, target.cluster_id, ObjectKind::Resource, resource);
    if (!object) return refuse_unknown(Error::ResourceNotFound, target, "resource", resource);
    auto hosted = hosting.load_resource_with_group(object->name);
    if (!hosted) return hosted.error();
    const failover::Resource& held = hosted->resource();
    const std::string subject = "Resource \"" + held.name + '"';
    if (!hosting.dispatch().errand_of(held.id).runner.empty())
      return cause::keep(Error::InvalidRequest, subject + " is not simulated, so only it can end its operations.");
    if (!held.order.is_open())
      return cause::keep(Error::InvalidState,
                         subject + " has no pending operation. It has not begun, or it timed out.");
    if (status == Error::None)
      hosting.dispatch().finish(hosted->group, held);
    else
      hosting.dispatch().deliver(held.id, {held.order.number, status, "A test released it with this error."});
    hosting.advance(hosted->group);
    return {};
  });
}

}  // namespace clus::model
