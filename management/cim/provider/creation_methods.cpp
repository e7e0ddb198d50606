// The WMI methods that create and delete groups, resources and resource types.
#include "cim/provider/method_call.hpp"
#include "tasks/parts.hpp"
#include "tasks/virtual_machines.hpp"

namespace clus::cim {
namespace {

void refuse_chosen_id(const MethodCall& call) {
  if (!call.text("Id").empty()) throw Failure(Code::NotSupported, "The cluster chooses the id. Leave Id out.");
}

void create_group(MethodCall& call) {
  refuse_chosen_id(call);
  const auto type = static_cast<DWORD>(call.given_number("GroupType").value_or(ClusGroupTypeUnknown));
  call.output.set("Id",
                  tasks::create_group(call.connection.cluster(), call.need("GroupName").text("GroupName"), type).id());
}

void create_resource(MethodCall& call) {
  refuse_chosen_id(call);
  const Handle resource =
      tasks::create_resource(call.open(CLUS_OBJECT_GROUP, "Group"), call.need("ResourceType").text("ResourceType"),
                             call.need("ResourceName").text("ResourceName"), {}, call.number("SeparateMonitor"));
  call.output.set("Id", resource.id());
}

void create_resource_type(MethodCall& call) {
  check(CreateClusterResourceType(call.connection.raw(), call.name("Name").c_str(),
                                  wide_name(call.text("DisplayName")).c_str(), call.name("DLLName").c_str(),
                                  call.number("LooksAlivePollInterval"), call.number("IsAlivePollInterval")));
}

void add_virtual_machine(MethodCall& call) {
  tasks::add_virtual_machine(call.caller(), call.connection.cluster(),
                             {.name = call.need("VirtualMachine").text("VirtualMachine")});
}

// Implements UpdateVirtualMachine. Only checks the resource's type, because a simulated VM has no files to reload.
void update_virtual_machine(MethodCall& call) {
  if (!call.subject->text("Type").starts_with("Virtual Machine"))
    throw Failure(Code::InvalidParameter, "The resource is not a virtual machine.");
}

constexpr MethodBody kCreationMethods[] = {
    {"ResourceGroup.CreateGroup", create_group},
    {"Resource.CreateResource", create_resource},
    {"Resource.DeleteResource",
     [](MethodCall& call) { check(DeleteClusterResourceEx(call.handle<HRESOURCE>(), call.reason())); }},
    {"ResourceType.CreateResourceType", create_resource_type},
    {"ResourceType.DeleteResourceType",
     [](MethodCall& call) {
       check(DeleteClusterResourceType(call.connection.raw(), wide(call.subject->name).c_str()));
     }},
    {"Cluster.AddVirtualMachine", add_virtual_machine},
    {"Resource.UpdateVirtualMachine", update_virtual_machine}};

}  // namespace

std::span<const MethodBody> creation_methods() { return kCreationMethods; }

}  // namespace clus::cim
