#pragma once
// One call of a method, with arguments of the right types. A method that fails throws.
//
// invoke_method() owns the MethodCall, and runs the body on the caller's thread. A body that waits blocks that thread,
// and polls `is_cancelled` on it. Cancelling ends the wait, but not the operation.
//
// A method is a line in classes.tsv and a MethodBody in one of the lists below. A body only translates arguments; steps
// that clusctl or a cmdlet also needs belong in management/tasks.
#include "cim/provider/subject.hpp"

namespace clus::cim {

struct MethodCall {
  Connection& connection;
  const Method& method;
  SubjectPtr subject;  // null for a static method
  Instance input, output;
  IsCancelled is_cancelled;
  WideText reason_text{};

  template <class Raw>
  Raw handle() const {
    return subject->handle().as<Raw>();
  }

  // These take a missing argument for 0 or empty.
  DWORD number(const char* parameter) const;
  DWORD choice(const char* parameter, DWORD last) const;
  std::string text(const char* parameter) const;
  Texts texts(const char* parameter) const;

  std::string bytes(const char* parameter) const;
  // These return nothing for a missing one.
  std::optional<std::string> given_text(const char* parameter) const;
  std::optional<std::uint64_t> given_number(const char* parameter) const;
  // Both need the parameter. The first opens the object that it names.
  Handle open(CLUSTER_CONTROL_OBJECT kind, const char* parameter) const;
  WideText name(const char* parameter) const;
  const MethodCall& need(const char* parameter) const;  // throws if it is missing

  tasks::Caller caller() const { return {method.name, {}, is_cancelled}; }
  const WCHAR* reason();  // null: none was given

  // Takes the result of the function that has begun a change. TimeOut 0 does not wait, and without one there is no limit.
  void await(DWORD code, const Handle& object, DWORD goal) const;
};

struct MethodBody {
  std::string_view name;  // Class.Method, without MSCluster_
  void (*perform)(MethodCall&);
};

std::span<const MethodBody> object_methods();     // of nodes, groups and resources
std::span<const MethodBody> creation_methods();   // which create groups and resources
std::span<const MethodBody> placement_methods();  // of group sets and affinity rules
std::span<const MethodBody> cluster_methods();    // of the cluster itself
std::span<const MethodBody> control_methods();    // which send a control code
std::span<const MethodBody> storage_methods();    // of disks, shared volumes and Storage Spaces Direct
std::span<const MethodBody> fault_domain_methods();

void perform(const Class& type, MethodCall& call);

}  // namespace clus::cim
