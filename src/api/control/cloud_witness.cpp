// Control codes of cloud witnesses. No cloud service is contacted: complete credentials count as valid.
#include <algorithm>
#include <initializer_list>

#include "api/control/answers.hpp"
#include "model/properties/property_list.hpp"

namespace clus::api {
namespace {

// Returns the request's input property list. Fails with InvalidFunction if the target is not a Cloud Witness resource
// or type, and with InvalidParameter if a `needed` string is missing or empty.
Result<model::Record> credentials_in(const Request& request, std::initializer_list<const char*> needed) {
  const auto key = request.key();
  if (!key) return key.error();
  const bool is_type = request.target.object.kind == model::ObjectKind::ResourceType;
  if (!model::same_name(is_type ? key->name : key->text("Type"), "Cloud Witness")) return Error::InvalidFunction;
  auto list = request.list();
  if (!list) return list.error();
  if (std::any_of(needed.begin(), needed.end(), [&](const char* name) { return list->text(name).empty(); }))
    return Error::InvalidParameter;
  return list;
}

}  // namespace

Bytes check_cloud_credentials(const Request& request) {
  const auto list = credentials_in(request, {"PrimaryToken", "AccountName"});
  if (!list) return list.error();
  // EndpointInfo must be present, but may be empty, which selects the public cloud.
  return list->find("EndpointInfo") ? Bytes(std::string()) : Error::InvalidParameter;
}

// Stores a new PrimaryToken. Unlike an ordinary property change, the update succeeds at once on an online witness.
Bytes update_cloud_token(const Request& request) {
  const auto list = credentials_in(request, {"PrimaryToken"});
  if (!list) return list.error();
  const model::ListedValue token{CLUSPROP_SYNTAX_LIST_VALUE_SZ, model::text_bytes(list->text("PrimaryToken"))};
  const std::string input = model::write_property_list({{"PrimaryToken", {token}}});
  Bytes stored = set_private({request.target, input});
  if (!stored && stored.error() == Error::ResourcePropertiesStored) return std::string();
  return stored;
}

}  // namespace clus::api
