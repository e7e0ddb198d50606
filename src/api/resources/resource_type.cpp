// Resource types.
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "model/resources/resource_types.hpp"
#include "model/catalog/property.hpp"

using namespace clus;
using namespace clus::api;

namespace {

static_assert(static_cast<int>(model::ResourceClass::Storage) == CLUS_RESCLASS_STORAGE);
static_assert(static_cast<int>(model::ResourceClass::Network) == CLUS_RESCLASS_NETWORK);
static_assert(static_cast<int>(model::ResourceClass::User) == CLUS_RESCLASS_USER);
static_assert(model::characteristic::kQuorum == CLUS_CHAR_QUORUM);
static_assert(model::characteristic::kSingleInCluster == CLUS_CHAR_SINGLE_CLUSTER_INSTANCE);
static_assert(model::characteristic::kSingleInGroup == CLUS_CHAR_SINGLE_GROUP_INSTANCE);
static_assert(static_cast<int>(model::Format::Binary) == CLUSPROP_FORMAT_BINARY);
static_assert(static_cast<int>(model::Format::Number) == CLUSPROP_FORMAT_DWORD);
static_assert(static_cast<int>(model::Format::Text) == CLUSPROP_FORMAT_SZ);
static_assert(static_cast<int>(model::Format::ExpandText) == CLUSPROP_FORMAT_EXPAND_SZ);
static_assert(static_cast<int>(model::Format::TextList) == CLUSPROP_FORMAT_MULTI_SZ);
static_assert(static_cast<int>(model::Format::BigNumber) == CLUSPROP_FORMAT_ULARGE_INTEGER);
static_assert(static_cast<int>(model::Format::Time) == CLUSPROP_FORMAT_FILETIME);

// Runs `operation` on a cluster that may be changed.
template <class Operation>
Status change(HCLUSTER hCluster, Operation&& operation) {
  const auto cluster = standing(changeable_cluster(hCluster));
  if (!cluster) return cluster.error();
  return operation((*cluster)->model(), (*cluster)->id());
}

DWORD create(HCLUSTER hCluster, LPCWSTR name, LPCWSTR display, LPCWSTR dll, DWORD looks_alive_ms, DWORD is_alive_ms) {
  return guard([&]() -> Status {
    model::ResourceType type;
    for (const auto& [text, into] : {std::pair{name, &type.name}, {display, &type.display}, {dll, &type.dll}}) {
      auto read = read_text(text, kNameLimit);
      if (!read) return read.error();
      *into = *std::move(read);
    }
    type.looks_alive_ms = looks_alive_ms;
    type.is_alive_ms = is_alive_ms;
    return change(hCluster,
                  [&](model::Context context, const std::string& id) { return model::create_type(context, id, type); });
  });
}

DWORD remove(HCLUSTER hCluster, LPCWSTR name) {
  return guard([&]() -> Status {
    const auto text = read_text(name, kNameLimit);
    if (!text) return text.error();
    return change(hCluster, [&](model::Context context, const std::string& id) {
      return model::delete_type(context, id, *text);
    });
  });
}

}  // namespace

DWORD WINAPI CreateClusterResourceType(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, LPCWSTR lpszDisplayName,
                                       LPCWSTR lpszResourceTypeDll, DWORD dwLooksAlivePollInterval,
                                       DWORD dwIsAlivePollInterval) {
  return create(hCluster, lpszResourceTypeName, lpszDisplayName, lpszResourceTypeDll, dwLooksAlivePollInterval,
                dwIsAlivePollInterval);
}

DWORD WINAPI CreateClusterResourceTypeEx(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, LPCWSTR lpszDisplayName,
                                         LPCWSTR lpszResourceTypeDll, DWORD dwLooksAlivePollInterval,
                                         DWORD dwIsAlivePollInterval, LPCWSTR lpszReason) {
  log_reason("CreateClusterResourceTypeEx", hCluster, lpszReason);
  return create(hCluster, lpszResourceTypeName, lpszDisplayName, lpszResourceTypeDll, dwLooksAlivePollInterval,
                dwIsAlivePollInterval);
}

DWORD WINAPI DeleteClusterResourceType(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName) {
  return remove(hCluster, lpszResourceTypeName);
}

DWORD WINAPI DeleteClusterResourceTypeEx(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, LPCWSTR lpszReason) {
  log_reason("DeleteClusterResourceTypeEx", hCluster, lpszReason);
  return remove(hCluster, lpszResourceTypeName);
}
