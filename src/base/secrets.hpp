#pragma once
// The names under which programs keep secrets. Neither a trace nor a cluster file has their values.
#include <string>
#include <string_view>

#include "base/text.hpp"

namespace clus {

inline bool names_a_secret(std::string_view name) {
  const std::string folded = fold_case(name);
  for (const char* part : {"PASS", "PWD", "SECRET", "TOKEN", "KEY", "CREDENTIAL"})
    if (folded.find(part) != std::string::npos) return true;
  return false;
}

}  // namespace clus
