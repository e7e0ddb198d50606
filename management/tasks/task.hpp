#pragma once
// What all tasks share. A task is something that an administrator does in one command, and the API in many calls.
//
//   - It exists once. clusctl, the cmdlets and WMI translate their arguments and its errors, and hold no rules.
//   - It uses only the public API and the test interface, so faults, accounts and the trace apply.
//   - It runs on the caller's thread, and keeps no state. The caller owns the cluster's handle.
//   - It raises a client::Error. Unless its header says otherwise, it has then removed what it had created.
#include <nlohmann/json_fwd.hpp>

#include "base/leniencies.hpp"
#include "client/handle.hpp"

namespace clus::tasks {

using client::check, client::check_started, client::Error, client::Handle, client::owned, client::raise, client::Texts,
    client::wide, client::wide_name;

// Released front ends differ in what they add to a request.
enum class Defaults {
  Windows,  // all that Microsoft's cmdlet creates, under its names
  Minimal   // only what was asked for
};

// How a task talks to its front end. Each member is optional.
struct Caller {
  std::string command{};  // for the warnings of strict mode
  std::function<void(const std::string&)> take_warning{};
  std::function<bool()> is_cancelled{};
  PCLUSTER_SETUP_PROGRESS_CALLBACK progress = nullptr;
  void* progress_argument = nullptr;

  void warn(const std::string& text) const;
  void check_cancelled() const;
  // Fails in strict mode, and otherwise leaves a warning for the test's report. The remedy names no object.
  void refuse(Leniency leniency, DWORD code, const std::string& reason, const std::string& remedy,
              const std::string& cluster = {}) const;
};

// Ends the remedy of a rule whose code is our choice.
inline constexpr char kCodeIsOurs[] = " (Windows' own code is unpublished.)";

// Returns whether Windows' behavior applies. With Microsoft's DLL it always does.
bool is_selected(Leniency leniency, const std::string& cluster = {});

nlohmann::json test_request(const std::string& cluster, const char* operation, const nlohmann::json& arguments);

// Returns whether its resources run on machines.
bool is_real(const Handle& cluster);
std::uint32_t build_of(const Handle& cluster);

[[noreturn]] void refuse_argument(const std::string& why, DWORD code = 0);
std::string new_guid();

}  // namespace clus::tasks
