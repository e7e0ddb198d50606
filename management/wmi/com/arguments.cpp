#include "wmi/com/arguments.hpp"

#include <nlohmann/json.hpp>

#include "tasks/task.hpp"

namespace clus::wmi {

void check_flags(const char* method, LONG flags, LONG allowed) {
  if ((flags & ~allowed) == 0) return;
  const std::string reason = "The flags " + std::to_string(flags & ~allowed) + " are invalid.",
                    remedy = "Pass only the flags that the method's reference page lists.";
  if (tasks::test_request({}, "strict check", {{"rule", "wmi-flags"}}).at("selected").get<bool>())
    throw cim::Failure(cim::Code::InvalidParameter, reason + ' ' + remedy, ERROR_INVALID_PARAMETER);
  tasks::test_request({}, "warning add",
                      {{"code", ERROR_INVALID_PARAMETER}, {"call", method}, {"reason", reason}, {"remedy", remedy}});
}

// Checks for the credentials that Microsoft's "IWbemLocator::ConnectServer" forbids: a user name for a local
// connection, a malformed authority, or a domain in both the authority and the user name.
void check_credentials(bool is_local, const std::string& user, const std::string& authority) {
  if (is_local && !user.empty())
    throw cim::Failure(cim::Code::LocalCredentials,
                       "A local connection takes no credentials. Pass them only for another computer.",
                       ERROR_INVALID_PARAMETER);
  const std::string scheme = authority.substr(0, authority.find(':') + 1);
  if (authority.empty() || cim::same_name(scheme, "Kerberos:") ||
      (cim::same_name(scheme, "NTLMDOMAIN:") && user.find('\\') == user.npos))
    return;
  throw cim::Failure(
      cim::Code::InvalidParameter,
      "The authority is malformed, or the user name has a domain, too. Pass DOMAIN\\user, and no authority.",
      ERROR_INVALID_PARAMETER);
}

// Checks the VARIANT type of a value for a uint32 property: WMI rejects VT_I2 and arrays of VT_R8. Source: Microsoft,
// "IWbemClassObject::Put".
void check_variant_type(const cim::Member& member, VARTYPE given) {
  if (member.type.scalar != cim::Scalar::Uint32 || (given != VT_I2 && given != (VT_ARRAY | VT_R8))) return;
  throw cim::Failure(cim::Code::TypeMismatch,
                     "WMI does not convert this variant for " + member.name + ". Pass a uint32 as VT_I4.",
                     ERROR_INVALID_PARAMETER);
}

}  // namespace clus::wmi
