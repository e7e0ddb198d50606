// Security descriptors of keys of the cluster registry. They are kept and told; access is not checked against them.
#include "api/edge/guard.hpp"
#include "api/registry/key_object.hpp"
#include "api/security/security_descriptor.hpp"
#include "api/edge/text_io.hpp"

using namespace clus;
using namespace clus::api;
namespace registry = clus::model::registry;

namespace {


Status set_security(HKEY hKey, SECURITY_INFORMATION parts, PSECURITY_DESCRIPTOR given) {
  if (!given || (parts & kSecurityParts) == 0) return Error::InvalidParameter;
  const auto key = changeable_key(hKey);
  if (!key) return key.error();
  const Status changed = registry::change_security((*key)->model(), (*key)->key(), [&](const std::string& kept) {
    return replace_parts(kept.empty() ? default_descriptor() : kept, given, parts);
  });
  return changed.error() == Error::InvalidSecurityDescriptor ? Status(Error::InvalidParameter) : changed;
}

}  // namespace

namespace clus::api {

Result<std::string> descriptor_of(const KeyObject& key) {
  auto kept = registry::security(key.model(), key.key());
  if (kept && kept->empty()) return default_descriptor();
  return kept;
}

}  // namespace clus::api

LONG WINAPI ClusterRegGetKeySecurity(HKEY hKey, SECURITY_INFORMATION RequestedInformation,
                                     PSECURITY_DESCRIPTOR pSecurityDescriptor, LPDWORD lpcbSecurityDescriptor) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!lpcbSecurityDescriptor || (RequestedInformation & kSecurityParts) == 0) return Error::InvalidParameter;
    const auto key = key_of(hKey, kReadControl);
    if (!key) return key.error();
    const auto kept = descriptor_of(**key);
    if (!kept) return kept.error();
    const auto selected = select_parts(*kept, RequestedInformation);
    if (!selected) return selected.error();
    const DWORD capacity = pSecurityDescriptor ? *lpcbSecurityDescriptor : 0;
    *lpcbSecurityDescriptor = static_cast<DWORD>(selected->size());
    if (capacity < selected->size()) return Error::InsufficientBuffer;
    DWORD bytes = capacity;
    return copy_data(*selected, static_cast<LPBYTE>(pSecurityDescriptor), &bytes);
  }));
}

LONG WINAPI ClusterRegSetKeySecurity(HKEY hKey, SECURITY_INFORMATION SecurityInformation,
                                     PSECURITY_DESCRIPTOR pSecurityDescriptor) {
  return static_cast<LONG>(guard([&] { return set_security(hKey, SecurityInformation, pSecurityDescriptor); }));
}

LONG WINAPI ClusterRegSetKeySecurityEx(HKEY hKey, SECURITY_INFORMATION SecurityInformation,
                                       PSECURITY_DESCRIPTOR pSecurityDescriptor, LPCWSTR lpszReason) {
  log_reason("ClusterRegSetKeySecurityEx", hKey, lpszReason);
  return static_cast<LONG>(guard([&] { return set_security(hKey, SecurityInformation, pSecurityDescriptor); }));
}
