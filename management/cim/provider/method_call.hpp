#pragma once
// MethodCall holds one call of a WMI method, with arguments that already have their declared types.
//
// The method's body runs on the caller's thread, and throws on failure. A body that waits polls `is_cancelled`.
// Cancelling ends the wait, but not the cluster operation.
//
// To add a method, add a line to classes.tsv, and a MethodBody to one of the lists below. A body only translates
// arguments; logic that clusctl or a cmdlet also needs belongs in management/tasks.
#include "cim/provider/subject.hpp"

namespace clus::cim {

struct MethodCall {
  Connection& connection;
  const Method& method;
  SubjectPtr subject;  // the instance whose method is called; null for a static method
  Instance input, output;
  IsCancelled is_cancelled;
  WideText reason_text{};

  template <class Raw>
  Raw handle() const {
    return subject->handle().as<Raw>();
  }

  // These return an input argument, or 0 or an empty value if the caller omitted it.
  DWORD number(const char* parameter) const;
  DWORD choice(const char* parameter, DWORD last) const;
  std::string text(const char* parameter) const;
  Texts texts(const char* parameter) const;

  std::string bytes(const char* parameter) const;
  // These return an input argument, or nullopt if the caller omitted it.
  std::optional<std::string> given_text(const char* parameter) const;
  std::optional<std::uint64_t> given_number(const char* parameter) const;
  // Opens the cluster object that an argument names. Like name(), it throws if the argument was omitted.
  Handle open(CLUSTER_CONTROL_OBJECT kind, const char* parameter) const;
  WideText name(const char* parameter) const;
  const MethodCall& need(const char* parameter) const;  // throws if the caller omitted `parameter`; returns *this

  tasks::Caller caller() const { return {method.name, {}, is_cancelled}; }
  const WCHAR* reason();  // returns the WMI argument "Reason", or null if it is omitted or empty

  // Waits until `object` reaches the state `goal` (CLUSAPI_GOAL_*). `code` is the result of the API call that began the
  // change; an error is thrown. The WMI argument TimeOut limits the wait: 0 skips it, and the default is no limit.
  void await(DWORD code, const Handle& object, DWORD goal) const;
};

struct MethodBody {
  std::string_view name;  // "Class.Method", without the prefix MSCluster_
  void (*perform)(MethodCall&);
};

std::span<const MethodBody> object_methods();     // methods of nodes, groups and resources
std::span<const MethodBody> creation_methods();   // methods that create or delete groups, resources and types
std::span<const MethodBody> placement_methods();  // methods of group sets and affinity rules
std::span<const MethodBody> cluster_methods();    // methods that create, change or destroy the cluster
std::span<const MethodBody> control_methods();    // methods that send a single control code
std::span<const MethodBody> storage_methods();    // methods of disks, CSVs and Storage Spaces Direct
std::span<const MethodBody> fault_domain_methods();

void perform(const Class& type, MethodCall& call);

}  // namespace clus::cim
