#pragma once
// The table of everything in which the default mode is more lenient than Windows, because released tests rely on it.
//
// Code never tests the mode itself. It names a row, and asks StrictMode (base/strict.hpp) whether Windows' behavior is
// selected. Front ends ask by the operation "strict check" of the test interface. Strict mode selects every row.
// Some rows are also selected by one circumstance, as they were in released versions.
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
  DescribedComputer,  // a test has described the computer in question
  ChosenResiliency,   // the cluster was created with a release, or has a property of quarantine or isolation set
  RealCluster
};

// The texts are Markdown, for the manual.
struct LeniencyRow {
  std::string_view name, situation, on_windows, by_default;
  Circumstance also_selected_by = Circumstance::None;
};

const LeniencyRow* find_row(Leniency leniency);  // null: there is none

}  // namespace clus
