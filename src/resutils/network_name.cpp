#include "resutils/network_name.hpp"

#include <algorithm>

#include "resutils/objects.hpp"

namespace clus::resutils {
namespace {

constexpr TextView kNameVariables[] = {CLUSAPI_TEXT("_CLUSTER_NETWORK_HOSTNAME_="),
                                       CLUSAPI_TEXT("_CLUSTER_NETWORK_NAME_=")};

bool is_network_name_variable(const Text& entry) {
  return std::any_of(std::begin(kNameVariables), std::end(kNameVariables), [&](TextView variable) {
    return same_name(TextView(entry).substr(0, variable.size()), variable);
  });
}

}  // namespace

Environment without_network_name(Environment environment) {
  std::erase_if(environment, is_network_name_variable);
  return environment;
}

Result<Environment> with_network_name(Environment environment, HRESOURCE resource) {
  const auto name = read_name([&](LPWSTR buffer, DWORD* cch) -> DWORD {
    return GetClusterResourceNetworkName(resource, buffer, cch) ? ERROR_SUCCESS : GetLastError();
  });
  if (!name) return name.error();
  environment = without_network_name(std::move(environment));
  for (const TextView variable : kNameVariables) environment.push_back(Text(variable) + *name);
  return environment;
}

std::string block_of(const Environment& environment) {
  std::string block;
  for (const Text& entry : environment) block += bytes_of(entry);
  return block + bytes_of(Text());
}

Environment environment_in(std::string_view block) {
  Environment environment;
  for (const auto& entry : property_list::texts_in(block)) environment.emplace_back(entry.begin(), entry.end());
  return environment;
}

}  // namespace clus::resutils
