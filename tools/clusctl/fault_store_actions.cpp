// The faults that a cluster keeps. These commands call the engine, so a fault of a function cannot keep anybody from
// clearing it.
#include <algorithm>
#include <cstdio>

#include "actions.hpp"
#include "base/cause.hpp"
#include "base/contains.hpp"
#include "change.hpp"
#include "engine/stored_faults.hpp"
#include "failure.hpp"
#include "fault_options.hpp"
#include "faults/words.hpp"
#include "phase_names.h"
#include "print.hpp"
#include "text.hpp"
extern "C" {
#include "error_text.h"
}

namespace clusctl {
namespace {

using clus::faults::Fault;
using FaultKind = clus::faults::Kind;

Failure failure_of_engine(clus::Error error) {
  const std::string cause(clus::cause::kept_for(error));
  return failure_for(clus::to_win32(error), cause.empty() ? nullptr : cause.c_str());
}

std::string first_unknown_node(HCLUSTER cluster, const Fault& fault) {
  for (const std::string& name : fault.nodes)
    if (!Node(OpenClusterNode(cluster, wide(name).c_str()))) return name;
  return {};
}

[[noreturn]] void fail_to_add(const Call& call, const Fault& fault, clus::Error error) {
  if (error == clus::Error::InvalidParameter)
    throw WrongUsage{std::string(clus::cause::kept_for(error)), call.command->words};
  Failure failed = failure_of_engine(error);
  if (error == clus::Error::EndpointNotRegistered && clus::faults::is_of_create(fault)) {
    failed.hint = "Specify the cluster to be created: clusctl --cluster NAME.";
    throw Failure(std::move(failed));
  }
  for (const Kind kind : {Kind::Resource, Kind::Type, Kind::Interface, Kind::Network, Kind::Node}) {
    if (failed.code != info(kind).not_found) continue;
    const Cluster cluster(OpenCluster(call.cluster.empty() ? nullptr : wide(call.cluster).c_str()));
    if (!cluster) break;
    const std::string name = kind == Kind::Node ? first_unknown_node(cluster.get(), fault) : fault.name;
    fail_to_open(failed, cluster.get(), kind, name);
  }
  fail_to_open_cluster(failed, call.cluster);
}

// A name without a cluster may have faults of its create. If it has none, it is taken for a mistake.
std::vector<Fault> stored_faults(const Call& call) {
  const auto engine = clus::engine::Engine::open(clus::config::system_environment());
  if (!engine) throw failure_of_engine(engine.error());
  auto all = clus::engine::list_faults(clus::config::system_environment(), call.cluster);
  const clus::Error error = all && all->empty() ? (*engine)->find(call.cluster).error() : all.error();
  if (error != clus::Error::None) fail_to_open_cluster(failure_of_engine(error), call.cluster);
  return std::move(*all);
}

// Only interfaces and networks change at once. To wait for another fault could use it up.
int finish_faults(const Call& call, const std::vector<Fault>& changed) {
  const auto acts_at_once = [](const Fault& fault) { return clus::faults::takes_down(fault.kind); };
  if (!call.has("--wait") || std::none_of(changed.begin(), changed.end(), acts_at_once)) return kDone;
  std::fflush(stdout);
  return finish_change(call, open_cluster(call.cluster).get(), ERROR_SUCCESS, {}, [] { return true; });
}

template <class Value>
Json null_unless(bool is_set, const Value& value) {
  return is_set ? Json(value) : Json();
}

Json json_of_fault(const Fault& fault) {
  const clus::faults::NumberNames names{[](std::uint32_t code) { return error_name(code); },
                                        [](std::uint32_t phase) { return name_of_phase(phase); }};
  return {{"number", fault.number},
          {"kind", kind_word(fault)},
          {"name", fault.name},
          {"at", null_unless(fault.step != clus::faults::Step::None, step_word(fault))},
          {"phase", null_unless(fault.phase != 0, fault.phase)},
          {"error", null_unless(fault.status != clus::Error::None, clus::to_win32(fault.status))},
          {"hang", fault.hangs},
          {"delayMs", null_unless(fault.delay_ms.has_value(), fault.delay_ms.value_or(0))},
          {"times", null_unless(fault.times != clus::faults::kAlways, fault.times)},
          {"nodes", fault.nodes},
          {"description", clus::faults::describe(fault, names)}};
}

}  // namespace

int add_fault(const Call& call) {
  const Fault fault = fault_asked_for(call);
  const auto number = clus::engine::add_fault(clus::config::system_environment(), call.cluster, fault);
  if (!number) fail_to_add(call, fault, number.error());
  std::puts(std::to_string(*number).c_str());
  return finish_faults(call, {fault});
}

int list_faults(const Call& call) {
  Json all = Json::array();
  for (const Fault& fault : stored_faults(call)) all.push_back(json_of_fault(fault));
  if (call.has("--json"))
    print_json(all);
  else
    print_table({{"Number", "number"}, {"Fault", "description"}}, all);
  return kDone;
}

int clear_faults(const Call& call) {
  if (call.has("--all") != call.words.empty())
    throw WrongUsage{"specify either fault numbers or --all", call.command->words};
  std::vector<std::uint32_t> numbers;
  for (const std::string& word : call.words) numbers.push_back(fault_number_in(call, word));
  std::vector<Fault> meant = stored_faults(call);
  std::erase_if(meant, [&](const Fault& fault) { return !numbers.empty() && !clus::contains(numbers, fault.number); });
  const clus::Status cleared = clus::engine::clear_faults(clus::config::system_environment(), call.cluster, numbers);
  if (!cleared) throw failure_of_engine(cleared.error());
  return finish_faults(call, meant);
}

}  // namespace clusctl
