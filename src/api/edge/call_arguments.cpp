// Extracts object names and control codes from an API call's arguments, so that fault conditions can match them.
#include "api/edge/call.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "api/registry/key_object.hpp"
#include "api/trace/prototype.hpp"
#include "faults/conditions.hpp"

namespace clus::api {
namespace {

template <class T>
std::vector<std::string> name_and_id_of(const Object& object) {
  return {static_cast<const T&>(object).name, static_cast<const T&>(object).id};
}

std::vector<std::string> names_behind_handle(const void* handle) {
  const auto object = process().handles.find_any(handle);
  if (!object) return {};
  switch (object->kind) {
    case Kind::Node:
      return {static_cast<const NodeObject&>(*object).name};
    case Kind::Group:
      return name_and_id_of<GroupObject>(*object);
    case Kind::GroupSet:
      return name_and_id_of<GroupSetObject>(*object);
    case Kind::Resource:
      return name_and_id_of<ResourceObject>(*object);
    case Kind::Network:
      return name_and_id_of<NetworkObject>(*object);
    case Kind::NetInterface:
      return name_and_id_of<NetInterfaceObject>(*object);
    case Kind::Key:
      return {static_cast<const KeyObject&>(*object).key().path};
    default:
      return {};
  }
}

bool is_name_parameter(const trace::Parameter& parameter) {
  const auto has = [&](std::string_view part) { return parameter.name.find(part) != std::string_view::npos; };
  return (parameter.type == "LPCWSTR" || parameter.type == "PCWSTR") && (has("Name") || has("SubKey"));
}

}  // namespace

void read_call_arguments(const engine::ExportCall& call, faults::FunctionCall& facts) {
  const cause::Interlude interlude;  // keeps failures in this scope from changing the API call's error text
  const trace::Prototype prototype = trace::read_prototype(call.prototype);
  for (std::size_t i = 0; i < call.arguments.size(); ++i) {
    const trace::Parameter& parameter = prototype.parameters[i];
    const auto* const address = reinterpret_cast<const void*>(static_cast<std::uintptr_t>(call.arguments[i]));
    if (parameter.name == "dwControlCode") facts.code = static_cast<std::uint32_t>(call.arguments[i]);
    if (parameter.is_pointer || address == nullptr) continue;
    if (parameter.type.starts_with('H')) {
      for (std::string& name : names_behind_handle(address)) facts.objects.push_back(std::move(name));
    } else if (is_name_parameter(parameter)) {
      if (const auto name = read_text(static_cast<LPCWSTR>(address), kNameLimit)) facts.objects.push_back(*name);
    }
  }
}

}  // namespace clus::api
