#include "wmi/own_node.hpp"

#include <algorithm>

#include "cim/wql/path.hpp"
#include "wmi/com/results.hpp"
#include "wmi/com/variant.hpp"

namespace clus::wmi::own_node {
namespace {

constexpr char kServiceClass[] = "Win32_Service";

cim::Target local_target() { return {{}, {}, cim::kComputerNamespace}; }

// Converts a COM CIMTYPE to the CIM engine's type. Returns nullopt if the engine has no such type.
std::optional<cim::Type> engine_type_of(CIMTYPE type) {
  const bool is_array = (type & CIM_FLAG_ARRAY) != 0;
  const CIMTYPE scalar = type & ~CIM_FLAG_ARRAY;
  for (const CIMTYPE each : {CIM_STRING, CIM_UINT8, CIM_UINT16, CIM_UINT32})
    if (scalar == each) return cim::Type{static_cast<cim::Scalar>(each), is_array};
  for (const CIMTYPE each : {CIM_BOOLEAN, CIM_DATETIME, CIM_SINT32, CIM_SINT64, CIM_UINT64})
    if (type == each) return cim::Type{static_cast<cim::Scalar>(each)};
  return type == CIM_SINT8 || type == CIM_SINT16 ? std::optional(cim::Type{cim::Scalar::Sint32}) : std::nullopt;
}

// Reads the properties of an object from the real computer's WMI. Extends the class `type` by those that it lacks.
cim::NamedValues read_members(IWbemClassObject& object, cim::Class& type) {
  check(object.BeginEnumeration(WBEM_FLAG_NONSYSTEM_ONLY));
  for (cim::NamedValues values;;) {
    Bstr found;
    Variant value;
    CIMTYPE its_type = 0;
    if (object.Next(0, &found.value, &value, &its_type, nullptr) != WBEM_S_NO_ERROR) return values;
    const std::string name = narrow(found.value);
    const auto known = engine_type_of(its_type);
    if (!known || name.starts_with("__")) continue;
    if (!type.find(name)) type.members.push_back({name, *known, cim::Origin::Null});
    if (auto converted = cim::convert(from_variant(value), type.members[type.index_of(name)].type))
      values.emplace_back(name, *std::move(converted));
  }
}

std::vector<cim::NamedValues> read_host_through_com(cim::Class& type) {
  ComPtr<IWbemServices> services;
  check(create_system_object<IWbemLocator>(__uuidof(WbemLocator))
            ->ConnectServer(Bstr(cim::kComputerNamespace).value, {}, {}, {}, 0, {}, {}, services.GetAddressOf()));
  CoSetProxyBlanket(services.Get(), RPC_C_AUTHN_WINNT, 0, nullptr, RPC_C_AUTHN_LEVEL_DEFAULT,
                    RPC_C_IMP_LEVEL_IMPERSONATE, nullptr, 0);
  ComPtr<IEnumWbemClassObject> list;
  check(services->CreateInstanceEnum(Bstr(type.name).value, 0, nullptr, list.GetAddressOf()));
  std::vector<cim::NamedValues> all;
  for (const auto& each : read_list(*list.Get()).objects) all.push_back(read_members(*each.Get(), type));
  return all;
}

// Reads the instances of `type` from the real computer's WMI, or returns none if that fails. Initializes COM, because
// an MI client's thread may not have done so.
std::vector<cim::NamedValues> read_host(cim::Class& type) {
  const HRESULT entered = CoInitializeEx(nullptr, COINIT_MULTITHREADED);
  std::vector<cim::NamedValues> all;
  guard([&] { all = read_host_through_com(type); });
  if (SUCCEEDED(entered)) CoUninitialize();
  return all;
}

std::vector<cim::Instance> simulated_instances(const std::string& class_name) {
  return cim::run_query(local_target(), cim::select(class_name)).instances;
}

// Returns whether `path` names a simulated service. ClusSvc always counts, so that a real ClusSvc stays hidden.
bool is_simulated_service(const cim::Instance& path, const std::vector<cim::Instance>& simulated) {
  return cim::same_name(path.relative_path(), "Win32_Service.Name=\"ClusSvc\"") ||
         std::ranges::any_of(simulated, [&](const cim::Instance& each) { return cim::same_path(each, path); });
}

std::pair<cim::ClassPtr, std::vector<cim::Instance>> merged_instances(const std::string& class_name) {
  const std::vector<cim::Instance> simulated = simulated_instances(class_name);
  cim::Class extended = *cim::class_named(class_name);
  const std::vector<cim::NamedValues> of_host = read_host(extended);
  const cim::ClassPtr type = cim::make_class(std::move(extended));

  std::vector<cim::Instance> all;
  for (const cim::Instance& each : simulated) all.push_back(cim::as_instance_of(type, each));
  if (type->name != kServiceClass) {
    for (const auto& [name, value] : of_host.empty() ? cim::NamedValues() : of_host.front())
      if (type->members[type->index_of(name)].origin == cim::Origin::Null) all.at(0).set(name, value);
    return {type, std::move(all)};
  }
  const std::string node = (simulated.empty() ? simulated_instances("Win32_ComputerSystem") : simulated).at(0).server;
  for (const cim::NamedValues& members : of_host) {
    cim::Instance service(type);
    for (const auto& [name, value] : members) service.set(name, value);
    service.set("SystemName", service.server = node);
    if (!is_simulated_service(service, simulated)) all.push_back(std::move(service));
  }
  return {type, std::move(all)};
}

}  // namespace

bool has_query(const std::string& text) { return cim::is_computer_class(cim::selected_class(text)); }

cim::Answer run_query(const std::string& text, cim::Unselected unselected) {
  auto [type, all] = merged_instances(cim::selected_class(text));
  return {cim::select_among(std::move(all), cim::parse_selection(text, type), unselected)};
}

bool has_object(const std::string& path) {
  // Find the class name by hand, not with parse_path(). Even a path that the parser rejects must count as simulated: in
  // the system's WMI, a method call on it could restart the real computer.
  const std::size_t start = path.rfind(':', path.find('=')) + 1;
  const std::string class_name = path.substr(start, path.find_first_of(".=", start) - start);
  if (!cim::same_name(class_name, kServiceClass)) return cim::is_computer_class(class_name);
  const cim::Instance parsed = cim::parse_path(path);
  return !parsed.is_class && is_simulated_service(parsed, simulated_instances(kServiceClass));
}

cim::Instance get_object(const cim::Instance& path) {
  cim::Instance simulated = cim::get_object(local_target(), path);
  if (path.is_class || path.type->name == kServiceClass || !is_own_node(simulated.server)) return simulated;
  return merged_instances(path.type->name).second.at(0);
}

}  // namespace clus::wmi::own_node
