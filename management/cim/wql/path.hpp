#pragma once
// Object paths: \\HOST\root\MSCluster:MSCluster_Resource.Name="x". A path becomes an instance that has only its keys and
// its host, or the description of a class.
//
// The functions are pure, and throw a Failure. They check the class and its keys against the schema, but not whether
// the object exists; provider/lookup.hpp does that.
#include "cim/instance.hpp"
#include "cim/wql/scanner.hpp"

namespace clus::cim {

// \\HOST\namespace, or a namespace alone.
struct Location {
  explicit Location(std::string text);
  std::string host, name_space;
};

Instance parse_path(std::string_view text);
Instance take_instance_path(Scanner& scanner);

bool same_path(const Instance& a, const Instance& b);

}  // namespace clus::cim
