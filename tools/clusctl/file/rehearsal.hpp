#pragma once
// A state folder in which a file is tried before it is applied. So the library finds the mistakes that only it knows,
// and its rules are not written a second time.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "../process.hpp"

namespace clusctl::file {

// While it lives, this process has an empty state folder and no configuration. No handle may be open when it is made or
// ends, because the library reads its environment only then.
class Rehearsal {
 public:
  Rehearsal();
  ~Rehearsal();
  Rehearsal(const Rehearsal&) = delete;
  Rehearsal& operator=(const Rehearsal&) = delete;

 private:
  std::vector<std::pair<const char*, std::optional<std::string>>> variables_;  // as they were
  OwnStateFolder folder_;
};

}  // namespace clusctl::file
