#pragma once
// Reads classes.tsv and computer_classes.tsv, which the build embeds.
//
// The first thread that needs a table parses it. After that it never changes and is never freed, so references into it
// stay valid on every thread. The text is our own, and is not validated. Other code finds classes through schema.hpp.
#include "cim/schema.hpp"

namespace clus::cim {

struct ClassTable {
  std::vector<ClassPtr> classes{};
  Texts unsupported{};  // names; a * at the end stands for any text
};

const ClassTable& class_table();
const ClassTable& computer_class_table();

}  // namespace clus::cim
