#include "engine/computer_name.hpp"

#include <cstdlib>

#include "base/ip_address.hpp"
#include "base/text.hpp"
#include "model/catalog/names.hpp"

#if defined(_WIN32)
#include <windows.h>

#include "base/process_identity.hpp"
#else
#include <unistd.h>
#endif

namespace clus::engine {

namespace {

constexpr char kLocalhost[] = "localhost";

#if defined(_WIN32)
std::string system_name(COMPUTER_NAME_FORMAT format) {
  const ProcessIdentity identity;  // the name is read from the registry
  wchar_t name[256] = {};
  DWORD length = 256;
  if (!GetComputerNameExW(format, name, &length)) return kLocalhost;
  return to_utf8({reinterpret_cast<const char16_t*>(name), length}).value_or(kLocalhost);
}

// Programs get it from GetComputerName(). It has at most 15 characters.
bool is_netbios_name(const std::string& name) { return fold_case(name) == fold_case(system_name(ComputerNameNetBIOS)); }

std::string played_name() {
  wchar_t name[256] = {};
  const DWORD length = GetEnvironmentVariableW(L"CLUSAPI_COMPUTER_NAME", name, 256);
  return length < 256 ? to_utf8({reinterpret_cast<const char16_t*>(name), length}).value_or("") : "";
}
#else
bool is_netbios_name(const std::string&) { return false; }

std::string played_name() {
  const char* const name = std::getenv("CLUSAPI_COMPUTER_NAME");
  return name ? name : "";
}
#endif

// By an address or name that every computer has for itself.
bool is_local_alias(const std::string& name) {
  const auto address = parse_ip(name);
  return address ? is_loopback(*address) : model::name_key(name) == model::name_key(kLocalhost);
}

std::string system_label() {
#if defined(_WIN32)
  const std::string full = system_name(ComputerNamePhysicalDnsHostname);
#else
  char name[256] = {};
  if (gethostname(name, sizeof name - 1) != 0) return kLocalhost;
  const std::string full = name;
#endif
  return std::string(first_label(full));
}

}  // namespace

std::string computer_name() {
  std::string played = played_name();
  played.erase(played.find_last_not_of("\r\n") + 1);
  return played.empty() ? system_label() : std::string(first_label(played));
}

bool has_chosen_computer_name() { return !played_name().empty(); }

bool is_this_computer(const std::string& name) {
  if (is_local_alias(name)) return true;
  if (parse_ip(name)) return false;
  const std::string key = model::name_key(name);
  return key == model::name_key(computer_name()) || key == model::name_key(system_label()) || is_netbios_name(name);
}

std::string node_name(const std::string& name) {
  if (!is_local_alias(name)) return name;
  std::string reason;
  const std::string own = computer_name();
  return model::check_name(own, reason) ? own : name;
}

}  // namespace clus::engine
