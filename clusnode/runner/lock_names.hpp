#pragma once
// Turns the names of programs and units into parts of lock names. Lock names are stored, so this mapping must not
// change.
#include <algorithm>
#include <string>
#include <string_view>

#include "runner/grant.hpp"

namespace clus::runner {

// Replaces each character that a lock name must not contain with '_'.
inline std::string fit_for_lock(std::string text) {
  const auto is_unfit = [](char c) {
    const bool is_alphanumeric = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    return !is_alphanumeric && std::string_view(".:@_-").find(c) == std::string_view::npos;
  };
  std::ranges::replace_if(text, is_unfit, '_');
  return text;
}

// Returns the name of a systemd unit's lock. Units whose names differ only in a backslash and a '_' share one lock.
inline std::string lock_of_unit(const std::string& unit) { return kUnitLocks + fit_for_lock(unit); }

// Returns the hash of an OCF agent's path and parameters, with which its lock's name ends.
inline std::string hash_in_lock(const std::string& lock) { return lock.substr(lock.rfind('-') + 1); }

}  // namespace clus::runner
