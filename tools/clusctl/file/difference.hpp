#pragma once
// What differs between the cluster that is wanted and the one that is there.
#include "description.hpp"

namespace clusctl::file {

struct Change {
  enum class Action { Add, Change, Remove } action;
  std::string kind, name, detail;
};

// These take the objects of a merged description. Names are compared without regard to case.
bool differs(const Object& object, std::string_view key);
bool differs(const Object& object);  // in anything but what it contains; one that is new does

// Takes a merged description, or one of a cluster that is not there. Values of secrets are left out.
std::vector<Change> changes_to(const Object& wanted);

}  // namespace clusctl::file
