// Stores the results that a machine reports for its real resources. Implements the writing functions of
// assignments.hpp.
#include <algorithm>
#include <optional>

#include "base/numbers.hpp"
#include "failover/running.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/catalog/private_properties.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/assignments.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/journal.hpp"
#include "model/hosting/maintenance.hpp"
#include "model/hosting/reports.hpp"
#include "model/hosting/resource_specs.hpp"
#include "model/hosting/track_record.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/resources/real_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// A real resource's stored run-time row, with its key, its decoded state and its owner node.
struct AssignmentRow {
  std::string key;
  Record row;
  failover::Resource resource;
  failover::NodeNumber node;
};

// Reads the run-time row of an assignment's resource. Returns nothing if the resource is deleted or simulated, or its
// group has lost its node.
std::optional<AssignmentRow> find_assignment_row(Transaction& tx, const Assignment& assignment) {
  const std::string key = keys::run_resource(assignment.cluster_id, assignment.resource_id);
  const auto row = complete_cluster(tx, assignment.cluster_id) ? tx.read(key) : std::nullopt;
  if (!row || !is_real_resource(*row)) return std::nullopt;
  const std::string group_id = row->text(value::kGroup);
  const auto group = tx.read(keys::run_group(assignment.cluster_id, group_id));
  const failover::Place place = Backlog(tx, assignment.cluster_id).place_of(group_id, group.value_or(Record{}));
  if (!group || !runs_on(place, place.owner())) return std::nullopt;
  return AssignmentRow{key, *row, running_in(*row), place.owner()};
}

void put_result(Record& parameters, const Property& property, const std::string& text) {
  const auto number = read_number<std::uint64_t>(text);
  if (property.format == Format::Text)
    parameters.set_text(property.name, text);
  else if (number && property.format == Format::Number)
    parameters.set_number(property.name, static_cast<std::uint32_t>(*number));
  else if (number && type_of(property.format) == ValueType::BigNumber)
    parameters.set_big(property.name, *number);
}

// Stores the read-only private properties among `results`, and ignores the rest. StatusDNS goes into `row`, which the
// caller must write.
void store_results(Transaction& tx, const Assignment& assignment, Record& row, const PropertyTexts& results) {
  const std::string key = keys::reg_parameters(assignment.cluster_id, assignment.resource_id);
  const Record before = tx.read(key).value_or(Record{kParameters, {}});
  Record parameters = before;
  for (const auto& [name, text] : results) {
    const Property* const property = find_property(private_properties(assignment.spec.type), name);
    if (!property || property->writable) continue;
    if (same_name(name, kStatusDns))
      put_dns_status(row, static_cast<std::uint32_t>(read_number<std::uint64_t>(text).value_or(0)));
    else
      put_result(parameters, *property, text);
  }
  if (parameters != before) tx.write(key, parameters);
}

// Stores a dynamically assigned address in the resource's properties, unless a fixed address was set since the start.
// The address index is updated when the resource comes online.
void store_lease(Transaction& tx, const Assignment& assignment, const IpAddress& address) {
  const std::string at = keys::reg_parameters(assignment.cluster_id, assignment.resource_id);
  const auto key = tx.read(keys::reg_resource(assignment.cluster_id, assignment.resource_id));
  auto parameters = tx.read(at);
  ResourceSpecs specs(tx, assignment.cluster_id);
  if (!key || !parameters || !wants_lease(specs.of(*key, 0))) return;
  const Record before = *parameters;
  parameters->set_text("Address", ip_text(address));
  if (!address.v6) parameters->set_text("DhcpAddress", ip_text(address));
  if (const auto subnet = specs.subnet(before); subnet && !address.v6)
    parameters->set_text("DhcpSubnetMask", netmask(subnet->prefix));
  if (*parameters != before) tx.write(at, *parameters);
}

// Records the node, and the address, name or instance, with which a resource has started successfully.
void note_taken(Transaction& tx, const Assignment& assignment, AssignmentRow& found, const Answer& answer) {
  found.row.remove(kNeverStarted);
  if (!answer.instance.empty()) found.row.set_text(kInstance, answer.instance);
  if (same_name(assignment.spec.type, "Network Name"))
    put_taken(found.row, {{}, assignment.spec.name.label, found.node});
  if (same_name(assignment.spec.type, "Generic Script")) put_taken(found.row, {.node = found.node});
  if (!is_address_type(assignment.spec.type)) return;
  const auto leased = wants_lease(assignment.spec) ? parse_ip(text_among(answer.results, "Address")) : std::nullopt;
  if (leased) store_lease(tx, assignment, *leased);
  put_taken(found.row, {leased ? ip_text(*leased) : text_among(assignment.spec.properties, "Address"), {}, found.node});
}

// Sets a timeout property, unless it is already set. Returns the change in milliseconds, which can be negative.
Millis adopt_timeout(Record& key, const char* name, Millis time_ms) {
  const Millis before_ms = number_of(key, ObjectKind::Resource, name);
  time_ms = std::clamp<Millis>(time_ms, 1'000, failover::kUnlimited - 1);
  if (key.find(name) || time_ms == before_ms) return 0;
  key.set_number(name, static_cast<std::uint32_t>(time_ms));
  return time_ms - before_ms;
}

}  // namespace

Status answer(Context context, const Shift& shift, const Assignment& assignment, const Answer& answer) {
  const failover::Report& report = answer.report;
  return change_on_time(context, assignment.cluster_id, [&](Transaction& tx, Context looking) -> Status {
    if (answer.beside) {
      answer.beside(tx);
      // If the cluster was destroyed, erase all its keys, or this commit would recreate the key that guards its
      // transactions.
      if (!tx.exists(keys::cluster(assignment.cluster_id))) tx.erase_all(keys::all_of_cluster(assignment.cluster_id));
    }
    auto found = find_assignment_row(tx, assignment);
    if (!found || failover::is_late(report, found->resource)) return {};
    if (node_with_shift(tx, assignment.cluster_id, shift) != found->node) return {};
    if (maintenance_switches_in(found->row) != assignment.maintenance_switches) return {};
    if (found->resource.order.task == failover::Task::Start && report.status == Error::None)
      note_taken(tx, assignment, *found, answer);
    extend_track_record(tx, found->row, shift.machine, assignment, answer);
    store_results(tx, assignment, found->row, answer.results);
    tx.write(found->key, found->row);
    return take_report(tx, looking, assignment.cluster_id, assignment.resource_id, report);
  });
}

Status note_wait(Context context, const Assignment& assignment, const std::string& why) {
  return change_on_time(context, assignment.cluster_id, [&](Transaction& tx, Context looking) -> Status {
    auto found = find_assignment_row(tx, assignment);
    if (!found || wait_in(found->row) == why) return {};
    failover::Resource& resource = found->resource;
    if (resource.order.number != assignment.order || resource.order.task != failover::Task::Start) return {};
    read_settings(resource,
                  tx.read(keys::reg_resource(assignment.cluster_id, assignment.resource_id)).value_or(Record{}));
    resource.order.deadline_ms = why.empty() ? looking.clock.now() + Millis{resource.pending_limit_ms} : 0;
    put_wait(found->row, why);
    write_order(found->row, resource, {kMachineRunner});
    tx.write(found->key, found->row);

    Hosting hosting(tx, looking, assignment.cluster_id);
    auto hosted = hosting.load_resource_with_group(assignment.resource_id);
    if (!hosted) return hosted.error();
    if (!why.empty())
      tx.log_when_done(tx.read(keys::cluster(assignment.cluster_id)).value_or(Record{}).text(value::kName) + ": " +
                       describe_wait(resource, why, hosting.world()));
    hosting.advance(hosted->group);  // reschedules the group for the changed deadline
    return {};
  });
}

Status retry_termination(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return change_on_time(context, cluster_id, [&](Transaction& tx, Context looking) -> Status {
    const auto found = find_assignment_row(tx, {.cluster_id = cluster_id, .resource_id = resource_id});
    if (!found || !found->resource.is_stuck) return {};
    Hosting hosting(tx, looking, cluster_id);
    auto hosted = hosting.load_resource_with_group(resource_id);
    if (!hosted) return hosted.error();
    hosted->group.resources[hosted->at].due_ms = hosting.world().now_ms;
    hosting.advance(hosted->group);
    return {};
  });
}

Status adopt_timeouts(Context context, const Assignment& assignment, Millis pending_ms, Millis deadlock_ms) {
  return change_on_time(context, assignment.cluster_id, [&](Transaction& tx, Context looking) -> Status {
    const std::string key_at = keys::reg_resource(assignment.cluster_id, assignment.resource_id);
    const std::string row_at = keys::run_resource(assignment.cluster_id, assignment.resource_id);
    auto key = tx.read(key_at), row = tx.read(row_at);
    if (!complete_cluster(tx, assignment.cluster_id) || !key || !row || row->number(kLacksTimeouts) == 0) return {};
    row->remove(kLacksTimeouts);
    tx.write(row_at, *row);
    const Millis more_ms = adopt_timeout(*key, "PendingTimeout", pending_ms);
    if (adopt_timeout(*key, "DeadlockTimeout", deadlock_ms) == 0 && more_ms == 0) return {};
    tx.write(key_at, *key);

    Hosting hosting(tx, looking, assignment.cluster_id);
    auto hosted = hosting.load_resource_with_group(assignment.resource_id);
    if (!hosted) return hosted.error();
    failover::Order& order = hosted->group.resources[hosted->at].order;
    if (order.task != failover::Task::Start || order.deadline_ms == 0) return {};
    order.deadline_ms += more_ms;
    hosting.advance(hosted->group);
    return {};
  });
}

Status note_results(Context context, const Assignment& assignment, const PropertyTexts& results) {
  return run(context, {keys::seq(assignment.cluster_id)}, [&](Transaction& tx) -> Status {
    const auto found = find_assignment_row(tx, assignment);
    if (!found || found->resource.state != ResourceState::Online || found->resource.order.number != assignment.order)
      return {};
    Record row = found->row;
    store_results(tx, assignment, row, results);
    if (row != found->row) tx.write(found->key, row);
    return {};
  });
}

}  // namespace clus::model
