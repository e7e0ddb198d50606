#pragma once
// The namespace root\MSCluster, and root\cimv2 of simulated computers, for all front ends. docs/guides/wmi.md
//
//   - It knows the cluster only by the public functions of clusapi, so faults, accounts and the trace apply.
//   - Each function opens the cluster for itself, may be called from any thread, and throws a Failure.
//   - A path is an instance of which only the keys count.
#include "cim/wql/query.hpp"

namespace clus::cim {

struct Target {
  std::string host{};     // a node or a cluster; empty: this computer
  std::string cluster{};  // the name to open, if it is not the host's
  std::string name_space = kNamespace;
};

struct Answer {
  std::vector<Instance> instances{};
  std::vector<Failure> failures{};  // of instances that are left out
  std::string cluster{};
};

// COM removes the members that a query has not selected, and MI leaves them null.
enum class Unselected { Null, Absent };

using IsCancelled = std::function<bool()>;

// Returns whether it is one of the names that mean this computer everywhere.
bool is_local(std::string_view host);

// Returns whether requests for root\cimv2 of this host belong here. The other functions take any name for simulated.
bool is_simulated_computer(const std::string& host);

// A member of a cluster that is down has the namespace, too.
bool has_namespace(const Target& target);
void require_namespace(const Target& target);

Answer run_query(const Target& target, const Query& query, Unselected unselected = Unselected::Null);

// Returns an instance, or the description of a class.
Instance get_object(const Target& target, const Instance& path);

void modify_instance(const Target& target, const Instance& path, const NamedValues& changes);

// Returns the arguments with their types, without calling the method.
Instance check_arguments(const Method& method, const NamedValues& arguments);

// Returns the output parameters.
Instance invoke_method(const Target& target, const Instance& path, std::string_view method_name,
                       const NamedValues& arguments, const IsCancelled& is_cancelled = {});

}  // namespace clus::cim
