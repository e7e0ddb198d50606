#pragma once
// Strict mode, which also refuses what Microsoft's pages forbid although no source shows Windows refusing the call.
// docs/reference/strict-mode.md has the rules. Nothing else may depend on the mode.
#include <string>

#include "config/config.hpp"

namespace clus::api {

// Fails `call` in strict mode. Otherwise records an advisory, and returns Error::None.
inline Error refuse_if_strict(const config::Config& config, const std::string& call, const Violation& violation) {
  if (config.strict) return violation.refuse();
  config.warnings().warn(call, violation, WarningKind::Advisory);
  return Error::None;
}

}  // namespace clus::api
