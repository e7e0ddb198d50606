#pragma once
// Reads the WMI class definitions in classes.tsv and computer_classes.tsv, which the build embeds.
//
// Each table is parsed at its first use, and is then never changed or freed, so references into it stay valid on every
// thread. The embedded text is not validated. Other code finds classes through schema.hpp.
#include "cim/schema.hpp"

namespace clus::cim {

struct ClassTable {
  std::vector<ClassPtr> classes{};
  Texts unsupported{};  // WMI classes that Windows has but we do not simulate; a final * is a wildcard
};

const ClassTable& class_table();
const ClassTable& computer_class_table();

}  // namespace clus::cim
