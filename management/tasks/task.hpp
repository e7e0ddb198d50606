#pragma once
// Common definitions for tasks. A task is one administrator command that takes many API calls, such as adding a role.
//
//   - Each task is implemented once. The front ends (clusctl, cmdlets, WMI) only translate its arguments and errors.
//   - A task uses only the public API and the test interface, so injected faults, access checks and tracing apply.
//   - A task runs on the caller's thread and keeps no state. The caller owns the cluster handle.
//   - A failed task throws a client::Error. It first removes what it created, unless its header says otherwise.
#include <nlohmann/json_fwd.hpp>

#include "client/handle.hpp"

namespace clus::tasks {

using client::check, client::check_started, client::Error, client::Handle, client::owned, client::raise, client::Texts,
    client::wide, client::wide_name;

// Selects how much a task creates beyond the request. The cmdlets use `Windows`; clusctl defaults to `Minimal`.
enum class Defaults {
  Windows,  // also the objects that Microsoft's cmdlet creates, with the same names
  Minimal   // only the objects that the request names
};

// The callbacks through which a task reports to its front end (clusctl, a cmdlet or WMI). All members are optional.
struct Caller {
  std::string command{};  // the name of the user's command, for use in warnings
  std::function<void(const std::string&)> take_warning{};
  std::function<bool()> is_cancelled{};
  PCLUSTER_SETUP_PROGRESS_CALLBACK progress = nullptr;
  void* progress_argument = nullptr;

  void warn(const std::string& text) const;
  void check_cancelled() const;
};

// A suffix for an error message whose Win32 code is our guess, because no source gives the code that Windows returns.
inline constexpr char kCodeIsOurs[] = " (Windows' own code is unpublished.)";

// Records an advisory for the test report: Windows may fail `call`. `remedy` is general advice, and must not name an
// object. Does nothing with Microsoft's DLL.
void advise(const std::string& call, const std::string& reason, const std::string& remedy);

nlohmann::json test_request(const std::string& cluster, const char* operation, const nlohmann::json& arguments);

// Returns whether the cluster runs on real machines, as opposed to being simulated.
bool is_real(const Handle& cluster);
std::uint32_t build_of(const Handle& cluster);

[[noreturn]] void refuse_argument(const std::string& why, DWORD code = 0);
std::string new_guid();

}  // namespace clus::tasks
