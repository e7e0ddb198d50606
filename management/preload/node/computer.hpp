#pragma once
// The simulated computers, as the test interface of clusapi.dll shows them. Threads: any.
#include <windows.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace clus::preload {

// Ends a hook with a Win32 error.
struct Refusal {
  DWORD code;
};

// The first label of CLUSAPI_COMPUTER_NAME when the process started. Empty: it does not run as a node.
const std::wstring& own_name();
std::wstring own_netbios_name();

struct ComputerStatus {
  std::wstring name, netbios_name, domain;  // of the computer that answers
  std::wstring host_name, loopback;         // the full form of the name that was asked, and its address
  bool is_known = false, is_running = false;

  bool is_own() const;
};

struct ServiceFacts {
  std::wstring name, display_name, description, path, account;
  std::wstring resource;  // empty for ClusSvc
  DWORD state = SERVICE_STOPPED, start_type = SERVICE_DEMAND_START;
};

struct StartOptions {
  bool forces_quorum = false, clears_quarantine = false;
};

// A row of the library's leniencies, and the words of its warning.
struct Leniency {
  const char* rule;
  DWORD code;
  const char *call, *reason, *remedy;
};

struct HiveValue {
  std::wstring name;
  ULONG type = 0;
  std::string data;
};

struct HiveSubkey {
  std::wstring name;
  std::int64_t written_ms = 0;
};

struct HiveKey {
  std::int64_t written_ms = 0;
  std::vector<HiveSubkey> subkeys;
  std::vector<HiveValue> values;
};

// Keeps the state folder open. Its functions throw a Refusal.
class Computers {
 public:
  Computers();

  // `name` may begin with backslashes.
  ComputerStatus status(const std::wstring& name) const;
  // The same for a request over the network. RPC_S_SERVER_UNAVAILABLE: it is simulated, and does not answer.
  ComputerStatus reach(const std::wstring& name) const;
  // These reach it, too. A version is the major and the minor number.
  std::vector<ServiceFacts> services(const std::wstring& computer) const;
  std::pair<DWORD, DWORD> version(const std::wstring& computer) const;
  // Returns the values of its name, version and services, by the path of their key below HKLM.
  std::map<std::wstring, std::vector<HiveValue>> fact_keys(const std::wstring& computer) const;

  // Throws in strict mode, and otherwise warns.
  void refuse(const Leniency& leniency) const;

  void start_service(const std::wstring& computer, const StartOptions& options) const;
  void stop_service(const std::wstring& computer) const;
  void switch_off(const std::wstring& computer, bool reboots) const;

  // ERROR_FILE_NOT_FOUND: there is no such key, or the cluster service does not run.
  HiveKey key(const std::wstring& computer, const std::wstring& path, bool with_contents) const;
  std::optional<HiveValue> value(const std::wstring& computer, const std::wstring& path,
                                 const std::wstring& name) const;

  std::int64_t revision() const;

 private:
  std::shared_ptr<void> session_;
};

// Returns whether a machine argument means the local computer everywhere, as an empty one and "." do.
bool is_local_machine(const std::wstring& machine);

// Returns false once a test has deleted its state folder, which a question would create again.
bool has_state_folder();

// Reaches the computer that a machine argument names. Returns nothing for a real one. Throws a Refusal, with
// `if_unreachable` for a computer that does not answer.
std::optional<ComputerStatus> reach_simulated(const std::wstring& machine, DWORD if_unreachable);

}  // namespace clus::preload
