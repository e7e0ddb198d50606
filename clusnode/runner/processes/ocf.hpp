#pragma once
// How an Open Cluster Framework (OCF) resource agent is called, and what its exit status means.
#include <string>
#include <string_view>

#include "base/clock.hpp"
#include "runner/grant.hpp"
#include "runner/processes/command.hpp"

namespace clus::runner::processes::ocf {

constexpr int kSuccess = 0;
constexpr int kNotRunning = 7;
constexpr int kDegraded = 190;
constexpr std::string_view kReasonPrefix = "ocf-exit-reason:";

struct Action {
  const char* name = "";
  Millis timeout_ms = 0;     // passed to the agent as CRM_meta_timeout; the caller enforces it
  Millis interval_ms = 0;    // the monitor's interval; 0 marks a one-time probe, as before a start
  bool is_thorough = false;  // for a monitor: use the resource's OCF_CHECK_LEVEL instead of 0
};

// Builds the command line and environment for an agent's action, and creates the folder in which agents keep their
// state. Throws a Failure.
Command prepare(const ScriptGrant& grant, const std::string& lock, const Action& action);

struct Meaning {
  Error error = Error::GenFailure;
  const char* words = "not an OCF exit code";
  bool is_unfit = false;  // the agent cannot work on this machine with these parameters
};

Meaning meaning_of(int status);  // interprets an agent's exit status other than kSuccess

// Returns whether a monitor's exit status means that the resource is running, even if degraded or promoted.
bool is_active(int status);

}  // namespace clus::runner::processes::ocf
