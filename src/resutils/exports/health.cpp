// The exported functions for cluster health faults. Each fault is a value in the registry key ClusterHealth, with the
// fault's ID as name and a property list as data.
#include "resutils/block.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

constexpr Item fault_member(LPCWSTR label, DWORD format, std::size_t offset) {
  return {const_cast<LPWSTR>(label), nullptr, format, {0}, 0, 0, 0, static_cast<DWORD>(offset)};
}

// The property table for health faults, with CLUSTER_HEALTH_FAULT as its parameter block.
constinit Item fault_table[] = {
    fault_member(CLUSTER_HEALTH_FAULT_ID_LABEL, CLUSPROP_FORMAT_SZ, offsetof(CLUSTER_HEALTH_FAULT, Id)),
    fault_member(CLUSTER_HEALTH_FAULT_ERRORTYPE_LABEL, CLUSPROP_FORMAT_DWORD,
                 offsetof(CLUSTER_HEALTH_FAULT, ErrorType)),
    fault_member(CLUSTER_HEALTH_FAULT_ERRORCODE_LABEL, CLUSPROP_FORMAT_DWORD,
                 offsetof(CLUSTER_HEALTH_FAULT, ErrorCode)),
    fault_member(CLUSTER_HEALTH_FAULT_DESCRIPTION_LABEL, CLUSPROP_FORMAT_SZ,
                 offsetof(CLUSTER_HEALTH_FAULT, Description)),
    fault_member(CLUSTER_HEALTH_FAULT_PROVIDER_LABEL, CLUSPROP_FORMAT_SZ, offsetof(CLUSTER_HEALTH_FAULT, Provider)),
    fault_member(CLUSTER_HEALTH_FAULT_FLAGS_LABEL, CLUSPROP_FORMAT_DWORD, offsetof(CLUSTER_HEALTH_FAULT, Flags)),
    fault_member(CLUSTER_HEALTH_FAULT_RESERVED_LABEL, CLUSPROP_FORMAT_DWORD, offsetof(CLUSTER_HEALTH_FAULT, Reserved)),
    {}};

BYTE* as_block(CLUSTER_HEALTH_FAULT* fault) { return reinterpret_cast<BYTE*>(fault); }

// Opens the ClusterHealth registry key, or creates it if `open` is create_key. Opening fails with FileNotFound if no
// health fault was ever added.
Result<Closing<HKEY>> open_faults(HCLUSTER cluster, REGSAM rights, decltype(&open_key) open = open_key) {
  const auto root = opened(GetClusterKey(cluster, rights));
  if (!root) return root.error();
  return open(root->get(), CLUSTER_HEALTH_FAULT_PROPERTY_NAME, rights);
}

Result<std::string> list_of_fault(CLUSTER_HEALTH_FAULT* fault) {
  Properties properties;
  for (const Item& item : items_of(fault_table)) {
    properties.push_back(*listed(item, member_of(as_block(fault), item)));
    if (!property_list::is_well_formed(properties.back().values.front())) return Error::InvalidParameter;
  }
  return property_list::write_property_list(properties);
}

// Converts the values of the ClusterHealth key to an array of faults. Skips values that are not valid property lists of
// a fault.
Status read_faults(Properties values, CLUSTER_HEALTH_FAULT_ARRAY& out) {
  if (values.empty()) return {};
  out.faults = static_cast<CLUSTER_HEALTH_FAULT*>(LocalAlloc(LPTR, values.size() * sizeof(CLUSTER_HEALTH_FAULT)));
  if (!out.faults) return Error::NotEnoughMemory;
  for (auto& value : values) {
    std::string& list = value.values.front().data;
    const DWORD code = ResUtilVerifyPropertyTable(
        fault_table, nullptr, TRUE, list.data(), static_cast<DWORD>(list.size()), as_block(out.faults + out.numFaults));
    if (code == ERROR_NOT_ENOUGH_MEMORY) return Error::NotEnoughMemory;
    if (code == ERROR_SUCCESS) ++out.numFaults;
  }
  return {};
}

}  // namespace

DWORD InitializeClusterHealthFault(CLUSTER_HEALTH_FAULT* clusterHealthFault) {
  if (!clusterHealthFault) return ERROR_INVALID_PARAMETER;
  *clusterHealthFault = {};
  return ERROR_SUCCESS;
}

DWORD InitializeClusterHealthFaultArray(CLUSTER_HEALTH_FAULT_ARRAY* clusterHealthFaultArray) {
  if (!clusterHealthFaultArray) return ERROR_INVALID_PARAMETER;
  *clusterHealthFaultArray = {};
  return ERROR_SUCCESS;
}

DWORD FreeClusterHealthFault(CLUSTER_HEALTH_FAULT* clusterHealthFault) {
  ResUtilFreeParameterBlock(as_block(clusterHealthFault), nullptr, fault_table);
  return InitializeClusterHealthFault(clusterHealthFault);
}

DWORD FreeClusterHealthFaultArray(CLUSTER_HEALTH_FAULT_ARRAY* clusterHealthFaultArray) {
  if (!clusterHealthFaultArray) return ERROR_INVALID_PARAMETER;
  for (DWORD i = 0; i < clusterHealthFaultArray->numFaults; ++i)
    FreeClusterHealthFault(clusterHealthFaultArray->faults + i);
  LocalFree(clusterHealthFaultArray->faults);
  return InitializeClusterHealthFaultArray(clusterHealthFaultArray);
}

DWORD WINAPI ClusAddClusterHealthFault(HCLUSTER hCluster, CLUSTER_HEALTH_FAULT* failure, DWORD) {
  return guard([&]() -> Status {
    const auto list = failure && failure->Id && *failure->Id ? list_of_fault(failure) : Error::InvalidParameter;
    const auto faults = list ? open_faults(hCluster, KEY_WRITE, create_key) : list.error();
    return faults ? write_value(faults->get(), failure->Id, REG_BINARY, *list) : faults.error();
  });
}

DWORD WINAPI ClusRemoveClusterHealthFault(HCLUSTER hCluster, LPCWSTR id, DWORD) {
  return guard([&]() -> Status {
    const auto faults = id ? open_faults(hCluster, KEY_WRITE) : Error::InvalidParameter;
    const Error error = faults ? error_of(ClusterRegDeleteValue(faults->get(), id)) : faults.error();
    return error == Error::FileNotFound ? Error::NotFound : error;
  });
}

DWORD WINAPI ClusGetClusterHealthFaults(HCLUSTER hCluster, CLUSTER_HEALTH_FAULT_ARRAY* objects, DWORD) {
  if (const DWORD code = InitializeClusterHealthFaultArray(objects)) return code;
  const DWORD code = guard([&]() -> Status {
    const auto faults = open_faults(hCluster, KEY_READ);
    if (faults.error() == Error::FileNotFound) return {};
    auto values = faults ? read_values(faults->get()) : faults.error();
    return values ? read_faults(*std::move(values), *objects) : values.error();
  });
  if (code != ERROR_SUCCESS) FreeClusterHealthFaultArray(objects);
  return code;
}
