#include "model/state/resources/real_rows.hpp"

#include <algorithm>
#include <iterator>

#include "model/state/groups/group_rows.hpp"
#include "model/state/resources/order_rows.hpp"

namespace clus::model {
namespace {

constexpr std::string_view kRealTypes[] = {"IP Address",          "IPv6 Address",    "Network Name",
                                           "Generic Application", "Generic Service", "Generic Script"};

constexpr char kWaitsFor[] = "WaitsFor";
constexpr char kTakenAddress[] = "TakenAddress", kTakenLabel[] = "TakenLabel", kTakenOn[] = "TakenOn";

}  // namespace

bool is_real_type(std::string_view type) {
  return std::any_of(std::begin(kRealTypes), std::end(kRealTypes),
                     [&](std::string_view each) { return same_name(each, type); });
}

bool is_real_resource(const Record& row) { return row.text(kRunnerValue) == kMachineRunner; }

std::string wait_in(const Record& row) { return row.text(kWaitsFor); }
void put_wait(Record& row, const std::string& why) { put_text(row, kWaitsFor, why); }

Taken taken_in(const Record& row) { return {row.text(kTakenAddress), row.text(kTakenLabel), row.number(kTakenOn)}; }

void put_taken(Record& row, const Taken& taken) {
  put_text(row, kTakenAddress, taken.address);
  put_text(row, kTakenLabel, taken.label);
  put_number(row, kTakenOn, taken.node);
}

std::uint32_t dns_status_in(const Record& row) { return row.number(kStatusDns); }
void put_dns_status(Record& row, std::uint32_t status) { put_number(row, kStatusDns, status); }

void forget_what_has_ended(Record& row, const failover::Resource& resource) {
  if (!resource.order.is_open() || resource.order.deadline_ms != 0) put_wait(row, {});
  if (resource.state != ResourceState::Online) put_dns_status(row, 0);
  const bool start_has_failed =
      resource.state == ResourceState::Failed && resource.last_failure.in == failover::Failure::In::Start;
  if (start_has_failed || (!resource.wanted && !failover::is_active(resource))) put_taken(row, {});
}

}  // namespace clus::model
