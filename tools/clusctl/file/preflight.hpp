#pragma once
// A state folder in which a file is tried before it is applied. So the library finds the mistakes that only it knows,
// and its rules are not written a second time.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "../process.hpp"

namespace clusctl::file {

// While a Preflight lives, this process has an empty state folder and no configuration. The library notices the change,
// and its end, only when no handle is open.
class Preflight {
 public:
  Preflight();
  ~Preflight();
  Preflight(const Preflight&) = delete;
  Preflight& operator=(const Preflight&) = delete;

  std::string folder() const { return folder_.path(); }

  // Throws if the library still uses the real state.
  void require_in_effect() const;

 private:
  std::vector<std::pair<const char*, std::optional<std::string>>> variables_;  // the earlier environment
  bool is_strict_;  // asked before folder_ hides the file beside the library
  OwnStateFolder folder_;
};

}  // namespace clusctl::file
