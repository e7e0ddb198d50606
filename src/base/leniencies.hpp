#pragma once
// A "leniency" is a case in which the default mode is more permissive than Windows, because users' existing tests rely
// on it. This is the table of all leniencies.
//
// Code never tests the mode directly. It names a row, and asks StrictMode (base/strict.hpp) whether Windows' behavior
// applies. Front ends ask through the test interface's operation "strict check". Strict mode selects Windows' behavior
// for every row. For compatibility with older versions, a Circumstance also selects it for some rows.
//
// To add a row, extend leniencies.inc, and run tools/write-leniencies for the manual. tests/docs/leniencies_test.py
// checks that every name in the sources has a row, and the reverse.
#include <string_view>

namespace clus {

struct Leniency {
  constexpr explicit Leniency(std::string_view row) : name(row) {}
  std::string_view name;
};

enum class Circumstance {
  None,
  DescribedComputer,  // a test has set properties of the simulated computer in question
  ChosenResiliency,   // The cluster was created with a Windows release, or has a quarantine or isolation property set.
  RealCluster
};

// One difference between the default mode and Windows. The texts are Markdown, from which the manual is generated.
struct LeniencyRow {
  std::string_view name, situation, on_windows, by_default;
  Circumstance also_selected_by = Circumstance::None;
};

const LeniencyRow* find_row(Leniency leniency);  // returns null if the table has no row of that name

}  // namespace clus
