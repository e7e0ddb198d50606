#pragma once
// How an agent of the Open Cluster Framework is called, and what its exit status means.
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
  Millis timeout_ms = 0;     // only what the agent is told
  Millis interval_ms = 0;    // a monitor without one is the probe before a start
  bool is_thorough = false;  // of a monitor: the parameter OCF_CHECK_LEVEL applies
};

// Also makes the folder in which agents keep their state. Throws a Failure.
Command prepare(const ScriptGrant& grant, const std::string& lock, const Action& action);

struct Meaning {
  Error error = Error::GenFailure;
  const char* words = "not an OCF exit code";
  bool is_unfit = false;  // the agent cannot work on this machine with these parameters
};

Meaning meaning_of(int status);  // of one that is not kSuccess

bool is_active(int status);  // of a monitor: the resource runs, if perhaps degraded or promoted

}  // namespace clus::runner::processes::ocf
