#include "model/state/resources/requirements.hpp"

#include <algorithm>

#include "model/keys.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

bool is_one_of(const AnyOf& types, const std::string& type) {
  return std::any_of(types.begin(), types.end(), [&](const char* each) { return each && same_name(each, type); });
}

bool meets(const std::string& provider, const Need& need) {
  if (need.resource_class == ResourceClass::Unknown) return is_one_of(need.types, provider);
  const StandardType* type = find_standard_type(provider);
  return !type || type->resource_class == need.resource_class;  // a type that others have made may be of any class
}

std::optional<std::string> type_of(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const auto resource = tx.read(keys::reg_resource(cluster_id, resource_id));
  return resource ? std::optional(resource->text("Type")) : std::nullopt;
}

// Of everything that the resource depends on, directly or through others.
std::vector<std::string> provider_types(Transaction& tx, const std::string& cluster_id,
                                        const std::string& resource_id) {
  const DependencyGraph graph(tx, cluster_id, kResourceDependencies);
  std::vector<std::string> types;
  const auto visit = [&](const std::string& id) {
    auto type = id == resource_id ? std::nullopt : type_of(tx, cluster_id, id);
    if (type) types.push_back(*std::move(type));
    return false;                       // on to the next
  };
  (void)find_nearest(resource_id, [&](const std::string& id) { return graph.providers(id); }, visit);
  return types;
}

}  // namespace

std::vector<Need> lacking(const StandardType& type, const std::vector<std::string>& providers) {
  std::vector<Need> lacks;
  for (const Need& need : type.needs)
    if (std::none_of(providers.begin(), providers.end(), [&](const std::string& each) { return meets(each, need); }))
      lacks.push_back(need);
  return lacks;
}

Result<bool> has_required_dependencies(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const auto type_name = type_of(tx, cluster_id, resource_id);
  if (!type_name) return refusal::kResourceGone;
  const StandardType* type = find_standard_type(*type_name);
  if (!type || type->needs.empty()) return true;
  return lacking(*type, provider_types(tx, cluster_id, resource_id)).empty();
}

}  // namespace clus::model
