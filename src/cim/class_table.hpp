#pragma once
// Reads classes.tsv and computer_classes.tsv, which the build embeds.
#include "cim/schema.hpp"

namespace clus::cim {

struct ClassTable {
  std::vector<ClassPtr> classes{};
  Texts unsupported{};  // names; a * at the end stands for any text
};

const ClassTable& class_table();
const ClassTable& computer_class_table();

}  // namespace clus::cim
