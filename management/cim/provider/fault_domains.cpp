#include "cim/provider/fault_domains.hpp"

#include "cim/provider/method_call.hpp"
#include "tasks/fault_domain_xml.hpp"

namespace clus::cim {
namespace {

using tasks::FaultDomain, tasks::FaultDomains;

SubjectPtr subject_of_domain(Connection& connection, const FaultDomain& domain) {
  return known_subject(connection, class_named("MSCluster_FaultDomain"), domain.name,
                       {{"Id", domain.id},
                        {"Name", domain.name},
                        {"Type", unsigned_value(domain.type)},
                        {"Description", domain.description},
                        {"Location", domain.location}});
}

Value value_of_domain(MethodCall& call, const FaultDomain* domain) {
  return domain ? share(subject_of_domain(call.connection, *domain)->snapshot()) : Value();
}

tasks::FaultDomainChanges changes_in(const MethodCall& call) {
  return {call.given_text("NewName"), call.given_text("FaultDomain"), call.given_text("Description"),
          call.given_text("Location")};
}

void create_domain(MethodCall& call) {
  const std::string name = call.need("Name").text("Name");
  FaultDomains::change(call.connection.cluster(), [&](FaultDomains& tree) {
    tree.add(name, call.number("FaultDomainType"), changes_in(call));
    call.output.set("CreatedFaultDomain", value_of_domain(call, tree.find(name)));
  });
}

void set_domain(MethodCall& call) {
  FaultDomains::change(call.connection.cluster(),
                       [&](FaultDomains& tree) { tree.set(call.subject->name, changes_in(call)); });
}

void remove_domain(MethodCall& call) {
  FaultDomains::change(call.connection.cluster(), [&](FaultDomains& tree) { tree.remove(call.subject->name); });
}

void get_parent_domain(MethodCall& call) {
  const FaultDomains tree(call.connection.cluster());
  if (const FaultDomain* const own = tree.find(call.subject->name))
    call.output.set("Parent", value_of_domain(call, own->parent));
}

void get_child_domains(MethodCall& call) {
  const FaultDomains tree(call.connection.cluster());
  Instances children;
  for (const auto& [folded, each] : tree.all())
    if (each.parent && each.parent->name == call.subject->name)
      children.push_back(std::get<InstancePtr>(value_of_domain(call, &each)));
  call.output.set("Children", children);
}

constexpr MethodBody kFaultDomainMethods[] = {
    {"FaultDomain.CreateFaultDomain", create_domain},
    {"FaultDomain.SetFaultDomain", set_domain},
    {"FaultDomain.MoveFaultDomain", set_domain},
    {"FaultDomain.RemoveFaultDomain", remove_domain},
    {"FaultDomain.GetParent", get_parent_domain},
    {"FaultDomain.GetChildren", get_child_domains},
    {"FaultDomain.GetFaultDomainXML",
     [](MethodCall& call) { call.output.set("XML", tasks::fault_domain_xml(call.connection.cluster())); }},
    {"FaultDomain.SetFaultDomainXML",
     [](MethodCall& call) { tasks::set_fault_domain_xml(call.connection.cluster(), call.need("XML").text("XML")); }}};

}  // namespace

Subjects fault_domains(Connection& connection) {
  const FaultDomains tree(connection.cluster());
  Subjects domains;
  for (const auto& [folded, each] : tree.all()) domains.push_back(subject_of_domain(connection, each));
  return domains;
}

std::span<const MethodBody> fault_domain_methods() { return kFaultDomainMethods; }

}  // namespace clus::cim
