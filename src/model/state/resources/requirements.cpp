#include "model/state/resources/requirements.hpp"

#include <algorithm>

#include "model/catalog/record.hpp"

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

}  // namespace

std::vector<Need> lacking(const StandardType& type, const std::vector<std::string>& providers) {
  std::vector<Need> lacks;
  for (const Need& need : type.needs)
    if (std::none_of(providers.begin(), providers.end(), [&](const std::string& each) { return meets(each, need); }))
      lacks.push_back(need);
  return lacks;
}

}  // namespace clus::model
