#pragma once
// The namespace root\MSCluster, and root\cimv2 of simulated computers, for all front ends. docs/guides/wmi.md
//
//   - It knows the cluster only by the public functions of clusapi, so faults, accounts and the trace apply.
//   - Each function opens the cluster for itself, may be called from any thread, and throws a Failure.
//   - A path is an instance of which only the keys count.
//
//   COM, scripting and MI (management/wmi) --.                .--> wql/       parses queries and paths
//                                     +--> engine.hpp -+--> schema     the classes of the two tables
//   PowerShell (requests.cpp) --------'                '--> provider/  reads and changes the cluster
//
// The engine keeps nothing between calls. A call creates a Connection and its Subjects on the caller's thread, and
// closes them before it returns. The caller owns the resulting Instances, which are copies and hold no handle. Only a
// Subscription has a thread of its own.
//
// To add a member, list it in classes.tsv; unless it is a common property, also read it in provider/objects.cpp. To add
// a method, see provider/method_call.hpp.
#include "base/leniencies.hpp"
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

// COM removes the members that a query has not selected, and MI leaves them null. Only the last form removes keys.
enum class Unselected { Null, Absent, AbsentEvenIfKey };

using IsCancelled = std::function<bool()>;

// Returns whether it is one of the names that mean this computer everywhere.
bool is_local(std::string_view host);

// Returns whether requests for root\cimv2 of this host belong here. The other functions take any name for simulated.
bool is_simulated_computer(const std::string& host);
// Throws unless a simulated computer answers.
void reach_computer(const std::string& host);

// Returns whether Windows' behavior applies for a row of base/leniencies.hpp.
bool is_selected(Leniency leniency);
// Throws the failure if it does, and otherwise leaves a warning. `call` and `remedy` are those of a Violation.
void refuse(Leniency leniency, const Failure& failure, const std::string& call, const std::string& remedy);

// A computer has the namespace if it has the feature, also outside a cluster.
bool has_namespace(const Target& target);
void require_namespace(const Target& target);

Answer run_query(const Target& target, const Query& query, Unselected unselected = Unselected::Null);

// Applies a query to instances of its class that have been read already.
std::vector<Instance> select_among(std::vector<Instance> all, const Selection& query, Unselected unselected);

// Returns an instance, or the description of a class.
Instance get_object(const Target& target, const Instance& path);

void modify_instance(const Target& target, const Instance& path, const NamedValues& changes);

// Returns whether it is an object of Parameters, which no simulated resource reads.
bool is_ignored(const Member& parameter);

// Returns the arguments with their types, without calling the method.
Instance check_arguments(const Method& method, const NamedValues& arguments);

// Returns the output parameters.
Instance invoke_method(const Target& target, const Instance& path, std::string_view method_name,
                       const NamedValues& arguments, const IsCancelled& is_cancelled = {});

}  // namespace clus::cim
