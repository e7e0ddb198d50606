#pragma once
// Parses WMI object paths, such as \\HOST\root\MSCluster:MSCluster_Resource.Name="x". The result is an Instance with
// only its keys and server set, or a class description.
//
// The functions are pure, and throw a Failure. They check the class and keys against the schema; provider/lookup.hpp
// checks whether the object exists.
#include "cim/instance.hpp"
#include "cim/wql/scanner.hpp"

namespace clus::cim {

// Splits "\\HOST\namespace" into its parts. For a namespace alone, `host` is empty.
struct Location {
  explicit Location(std::string text);
  std::string host, name_space;
};

Instance parse_path(std::string_view text);
Instance take_instance_path(Scanner& scanner);

bool same_path(const Instance& a, const Instance& b);

}  // namespace clus::cim
