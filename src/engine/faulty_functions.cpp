#include "engine/faulty_functions.hpp"

#include <vector>

#include "base/text.hpp"
#include "config/nearest.hpp"
#include "faults/conditions.hpp"

namespace clus::engine {
namespace {

struct ExportedFunction {
  char name[64];  // an array, because a pointer would need a relocation whenever the library is loaded
  bool is_implemented;
};

constexpr ExportedFunction kExportedFunctions[] = {
#define IMPLEMENTED(Name) {#Name, true},
#define IMPLEMENTED_ON_X64(Name) {#Name, true},
#define NOT_IMPLEMENTED(Name) {#Name, false},
#include "exported_names.inc"
#undef IMPLEMENTED
#undef IMPLEMENTED_ON_X64
#undef NOT_IMPLEMENTED
};

const ExportedFunction* find_exported(std::string_view name) {
  for (const ExportedFunction& function : kExportedFunctions)
    if (same_folded(function.name, name)) return &function;
  return nullptr;
}

// Returns why no fault can be injected into the function, as a phrase such as "is not implemented.", or an empty string
// if one can. Decides by the API's naming conventions, which a test verifies for each accepted function.
std::string_view why_no_fault(const ExportedFunction& function) {
  std::string_view name = function.name;
  if (name.ends_with("Ex")) name.remove_suffix(2);
  const auto has = [name](std::string_view part) { return name.find(part) != std::string_view::npos; };
  if (!function.is_implemented) return "is not implemented.";
  if (has("Close") && name != "ClusterRegCloseBatch" && name != "ClusterRegCloseReadBatch")
    return "only closes a handle, and does not contact the cluster.";
  if (name.ends_with("EnumCount") || (name.ends_with("Enum") && !name.ends_with("OpenEnum")))
    return "only reads a list that the program already has. Inject the fault into the function that opens the list.";
  if (name.ends_with("Command"))
    return "only works on a batch that the program holds. Inject the fault into the function that sends or fetches the "
           "batch.";
  if (name == "GetNotifyEventHandle")
    return "does not contact the cluster. Inject the fault into GetClusterNotify or GetClusterNotifyV2.";
  if (name.starts_with("Clusapi") || name.ends_with("FromNodelist") || name == "GetNodeCloudTypeDW")
    return "does not operate on a cluster.";
  return {};
}

std::string objection_to_unknown(const std::string& name) {
  std::vector<std::string_view> known(std::begin(faults::kSystemFunctions), std::end(faults::kSystemFunctions));
  for (const ExportedFunction& function : kExportedFunctions)
    if (why_no_fault(function).empty()) known.emplace_back(function.name);
  const std::string_view meant = config::nearest(name, known);
  return "The library has no function \"" + printable(name) + "\"." +
         (meant.empty() ? "" : " Did you mean " + std::string(meant) + "?");
}

}  // namespace

std::string_view exported_name(std::string_view name) {
  for (const std::string_view each : faults::kSystemFunctions)
    if (same_folded(each, name)) return each;
  const ExportedFunction* const function = find_exported(name);
  return function ? std::string_view(function->name) : std::string_view();
}

std::string objection_to_function(const faults::Fault& fault) {
  const ExportedFunction* const function = find_exported(fault.name);
  if (!function) return exported_name(fault.name).empty() ? objection_to_unknown(fault.name) : std::string();
  if (const std::string_view why = why_no_fault(*function); !why.empty())
    return std::string(function->name) + " cannot have a fault: it " + std::string(why);
  return {};
}

}  // namespace clus::engine
