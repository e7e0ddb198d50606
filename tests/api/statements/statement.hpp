#pragma once
// What MS-CMRP and the pages of the API say about outputs and side effects, held against the library. Each file of this
// folder is the table of one subject. What the library does not do stands in docs/reference/differences.md.
#include <ostream>

#include "../world.hpp"

namespace clus::test {

struct Statement {
  const char* source;  // a section of MS-CMRP, "3.1.4.2.43", or a page, "page CreateClusterGroup"
  const char* says;
  void (*check)(World& world);
};

inline void PrintTo(const Statement& statement, std::ostream* out) {
  *out << statement.says << " (" << statement.source << ")";
}

class Statements : public testing::TestWithParam<Statement> {};

}  // namespace clus::test
