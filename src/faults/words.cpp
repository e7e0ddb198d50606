#include "faults/words.hpp"

namespace clus::faults {
namespace {

std::string subject_in_words(const Fault& fault) {
  const std::string quoted = '"' + fault.name + '"';
  switch (fault.kind) {
    case Kind::Resource:
      return "resource " + quoted;
    case Kind::Type:
      return "every resource of type " + quoted;
    case Kind::Interface:
      return "interface " + quoted;
    case Kind::Network:
      return "network " + quoted;
    case Kind::Phase:
      return "phase " + std::to_string(fault.phase) + " of " + fault.name;
    default:
      return fault.name;
  }
}

}  // namespace

std::string objection_to(const Fault& fault) {
  return fault.name.empty() ? "A fault needs a name of what is to meet it." : "";
}

std::string describe(const Fault& fault) { return subject_in_words(fault); }

}  // namespace clus::faults
