#include "wmi/com/arguments.hpp"

namespace clus::wmi {

void check_flags(const char* method, LONG flags, LONG allowed) {
  if ((flags & ~allowed) == 0) return;
  cim::refuse(Leniency{"wmi-flags"},
              {cim::Code::InvalidParameter, "The flags " + std::to_string(flags & ~allowed) + " are invalid.",
               ERROR_INVALID_PARAMETER},
              method, "Pass only the flags that the method's reference page lists.");
}

// Checks for the credentials that Microsoft's "IWbemLocator::ConnectServer" forbids: a user name for a local
// connection, a malformed authority, or a domain in both the authority and the user name.
void check_credentials(bool is_local, const std::string& user, const std::string& authority) {
  if (is_local && !user.empty())
    cim::refuse(Leniency{"wmi-local-credentials"},
                {cim::Code::LocalCredentials, "A local connection takes no credentials.", ERROR_INVALID_PARAMETER},
                "a WMI connection", "Pass them only for another computer.");
  const std::string scheme = authority.substr(0, authority.find(':') + 1);
  if (authority.empty() || cim::same_name(scheme, "Kerberos:") ||
      (cim::same_name(scheme, "NTLMDOMAIN:") && user.find('\\') == user.npos))
    return;
  cim::refuse(Leniency{"wmi-authority"},
              {cim::Code::InvalidParameter, "The authority is malformed, or the user name has a domain, too.",
               ERROR_INVALID_PARAMETER},
              "a WMI connection", "Pass DOMAIN\\user, and no authority.");
}

// Checks the VARIANT type of a value for a uint32 property: WMI rejects VT_I2 and arrays of VT_R8. Source: Microsoft,
// "IWbemClassObject::Put".
void check_variant_type(const cim::Member& member, VARTYPE given) {
  if (member.type.scalar != cim::Scalar::Uint32 || (given != VT_I2 && given != (VT_ARRAY | VT_R8))) return;
  cim::refuse(
      Leniency{"wmi-variant-type"},
      {cim::Code::TypeMismatch, "WMI does not convert this variant for " + member.name + '.', ERROR_INVALID_PARAMETER},
      "IWbemClassObject::Put", "Pass a uint32 as VT_I4.");
}

}  // namespace clus::wmi
